package account

import "strings"

// Files tells whether the sign-in leads on to a filing, for which nobody needs an account.
func (p SignIn) Files() bool {
	path, _, _ := strings.Cut(p.Next, "?")
	return strings.HasSuffix(path, "/start") || strings.HasSuffix(path, "/open/file")
}
