// The two programs of Argo CD that sync an Application. Its own main also has the web server, which takes long to compile.
package main

import (
	"os"

	controller "github.com/argoproj/argo-cd/v3/cmd/argocd-application-controller/commands"
	repositories "github.com/argoproj/argo-cd/v3/cmd/argocd-repo-server/commands"
	"github.com/spf13/cobra"
)

func main() {
	root := &cobra.Command{Use: "argocd"}
	root.AddCommand(controller.NewCommand(), repositories.NewCommand())
	if root.Execute() != nil {
		os.Exit(1)
	}
}
