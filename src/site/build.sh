#!/usr/bin/env bash
# Makes the site of the pages in src/doc, in target/site. Needs Python 3.15 and npm.
set -euo pipefail
cd "$(dirname "$0")/../.."
mermaid=13.0.0
export NO_MKDOCS_2_WARNING=1
tools=$PWD/target/site-tools

mkdir -p "$tools"
[ -x "$tools/bin/mkdocs" ] || python3 -m venv "$tools"
"$tools/bin/pip" install --quiet --disable-pip-version-check --requirement src/site/requirements.txt
if [ ! -f "$tools/mermaid-$mermaid.tgz" ]; then
  (cd "$tools" && npm pack --silent "mermaid@$mermaid" > /dev/null)
fi

"$tools/bin/mkdocs" build --quiet --strict --clean --config-file src/site/mkdocs.yml
tar --extract --to-stdout --file "$tools/mermaid-$mermaid.tgz" package/dist/mermaid.min.js > target/site/assets/mermaid.min.js
cp src/site/site.css target/site/assets/

# Readers' browsers ask nobody else.
if grep -rhoE '<(script|link|img|iframe)[^>]+(src|href)="?(https?:)?//[^" >]+' target/site --include='*.html' | grep -v 'rel="\?canonical'; then
  echo "the site loads something from outside" >&2
  exit 1
fi
echo "target/site has $(find target/site -name '*.html' | wc -l) pages"
