package demo

import (
	"motcua/directory"
	"motcua/directory/server"
)

// stewards are the accounts of the province's own people. They sign in at the first office, the provincial centre.
func (f *founder) stewards() (out []server.AccountRequest) {
	centre := f.demo.Plan.Offices[0]
	for i, s := range []struct {
		login, who string
		roles      []directory.Role
	}{
		{"bientap.tinh", "biên tập danh mục (catalogue editor)", []directory.Role{directory.Editor}},
		{"coquan.tinh", "quản lý cơ quan (registrar of offices)", []directory.Role{directory.Registrar}},
		{"lich.tinh", "quản lý lịch (calendar keeper)", []directory.Role{directory.CalendarKeeper}},
		{"duyet.tinh", "người duyệt thứ hai (second person for these three)",
			[]directory.Role{directory.Editor, directory.Registrar, directory.CalendarKeeper}},
		{"vanhanh.tinh", "vận hành (operator)", []directory.Role{directory.Operator}},
	} {
		a := staffAccount(s.login, demoName(30+2*i), centre.Code, s.roles)
		out = append(out, server.AccountRequest{Account: a})
		f.logins = append(f.logins, Login{Login: a.Login, Who: centre.Name + ", " + s.who})
	}
	return out
}
