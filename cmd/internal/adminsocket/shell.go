package adminsocket

import (
	"context"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/user"
	"strconv"
	"strings"

	"motcua/directory/admin"
)

// loginHeader carries [admin.Shell.Login]. A hardened server cannot look at the caller's process itself.
const loginHeader = "Motcua-Login"

// OwnShell tells who has typed this command.
func OwnShell() admin.Shell { return admin.Shell{User: userName(os.Geteuid()), Login: ownLogin()} }

// ownLogin is the user who has signed in to the machine, or else the one who has called sudo; "" if none is known.
func ownLogin() string {
	b, _ := os.ReadFile("/proc/self/loginuid")
	if uid, err := strconv.ParseInt(strings.TrimSpace(string(b)), 10, 32); err == nil { // "none" is 2³²−1
		return userName(int(uid))
	}
	return os.Getenv("SUDO_USER")
}

func userName(uid int) string {
	if uid < 0 {
		return "an unknown user"
	}
	if u, err := user.LookupId(strconv.Itoa(uid)); err == nil {
		return u.Username
	}
	return "uid " + strconv.Itoa(uid)
}

type connKey struct{}

func withConn(ctx context.Context, c net.Conn) context.Context {
	return context.WithValue(ctx, connKey{}, c)
}

// withShell tells a handler who is behind each request that may change something.
func withShell(h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if conn, ok := r.Context().Value(connKey{}).(*net.UnixConn); ok && r.Method != http.MethodGet {
			login, _ := url.QueryUnescape(r.Header.Get(loginHeader))
			r = r.WithContext(admin.WithShell(r.Context(), admin.Shell{User: userName(peerUID(conn)), Login: login}))
		}
		h.ServeHTTP(w, r)
	})
}
