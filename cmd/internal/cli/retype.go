package cli

import (
	"strings"

	"motcua/node/office/config"
)

func Retype(value *string, typed string) {
	if typed = strings.TrimSpace(typed); typed == config.None {
		*value = ""
	} else if typed != "" {
		*value = typed
	}
}
