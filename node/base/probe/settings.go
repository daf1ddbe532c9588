package probe

import (
	"encoding/json"
	"io/fs"
	"strings"
)

// SecretFiles lists the files of secrets that the settings in a folder name: the texts of all members of its JSON
// files that have "secret" in their names. So a secret is struck out even where its adapter has not listed it.
func SecretFiles(folder fs.FS) (files []string) {
	names, _ := fs.Glob(folder, "*.json") // the pattern is well-formed
	for _, name := range names {
		var settings any
		if b, err := fs.ReadFile(folder, name); err == nil && json.Unmarshal(b, &settings) == nil {
			files = appendSecretFiles(files, "", settings)
		}
	}
	return files
}

func appendSecretFiles(files []string, member string, value any) []string {
	switch v := value.(type) {
	case string:
		if strings.Contains(strings.ToLower(member), "secret") {
			files = append(files, v)
		}
	case []any:
		for _, item := range v {
			files = appendSecretFiles(files, member, item)
		}
	case map[string]any:
		for name, item := range v {
			files = appendSecretFiles(files, name, item)
		}
	}
	return files
}
