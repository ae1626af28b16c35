{{- /* Helm deletes "<no value>" from the output, once. Nesting it in itself preserves it. */}}
{{- range $path, $_ := .Files.Glob "@{directory}/**.{yaml,yml,json}" }}
---
{{ $.Files.Get $path | replace "<no value>" "<no<no value> value>" }}
{{- end }}
