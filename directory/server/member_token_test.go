package server_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/machinekey"
	"motcua/directory/server"
)

func TestAJoinTokenAdmitsOneServerWithinAnHour(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := found(t, 1)
		issue := func(name string) server.JoinToken {
			return must[server.JoinToken](w, "dir-1", http.MethodPost, "/join/token", server.JoinTokenRequest{Name: name})
		}
		tries := 0
		redeem := func(token server.JoinToken, id *machinekey.Private, want string) []byte {
			t.Helper()
			tries++
			b, err := token.Redeem(t.Context(), w.net.Listen(fmt.Sprintf("10.0.2.%d:7400", tries)), id, addrOf(token.Name))
			if (err == nil) != (want == "") || !strings.Contains(fmt.Sprint(err), want) {
				t.Fatalf("got %v, want %q", err, want)
			}
			return b
		}
		for _, name := range []string{"dir-1", "../dir-2", ""} {
			q := server.JoinTokenRequest{Name: name}
			if _, status, _ := askAdmin[server.JoinToken](w, "dir-1", http.MethodPost, "/join/token", q); status != 400 {
				t.Errorf("a token for %q: status %d, want 400", name, status)
			}
		}
		w.card("dir-2")
		id, replaced, token := w.ids["dir-2"], issue("dir-2"), issue("dir-2")
		renamed, otherServer, otherProvince := token, token, token
		renamed.Name = "dir-3"
		otherServer.Issuer.TLSID = digest.Of(nil)
		otherProvince.Genesis = digest.Of(nil)
		redeem(replaced, id, "was replaced")
		redeem(renamed, id, "was replaced")
		redeem(otherServer, id, "get another token")
		redeem(token, id, "") // the answer is lost
		redeem(otherProvince, id, "another province")
		redeem(token, newIdentity(t), "another machine has used")
		_, welcome, err := server.ReadWelcome(redeem(token, id, ""))
		if err != nil {
			t.Fatal(err)
		}
		w.startWith("dir-2", welcome)
		w.await("dir-1", "dir-2", "voting")

		late := issue("dir-3")
		w.ahead.Add(int64(time.Hour))
		redeem(late, newIdentity(t), "has expired")
	})
}
