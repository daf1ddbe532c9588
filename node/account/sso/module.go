package sso

import (
	"motcua/directory"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// Module declares the settings of single sign-on.
func Module() module.Module {
	title := directory.Text{VI: "Đăng nhập một lần", EN: "Single sign-on"}
	return module.Module{Name: "sso", Tables: []lifecycle.Table{
		lifecycle.Setting(title, lifecycle.Book(services), lifecycle.Book(tools), lifecycle.Book(keys)),
		lifecycle.Cache(lifecycle.Book(outcomes)),
	}}
}
