package cmd

import (
	"strings"
	"testing"
)

func TestServicesAreDeclaredInOneList(t *testing.T) {
	for _, s := range house(t) {
		if s.test || s.dir == "node/office/services" {
			continue
		}
		s.eachCall(func(called string, args []string) {
			// Of the methods with this name, only the office's takes one argument.
			if strings.HasSuffix(called, ".Declare") && len(args) == 1 {
				t.Errorf("%s declares %s: list it in node/office/services, or tests lack it", s.path, args[0])
			}
		})
	}
}
