package api

import (
	"context"
	"io"
	"net/http"
	"strings"
	"sync"

	"motcua/directory"
	"motcua/directory/securitylog"
	"motcua/node/account/apikey"
	"motcua/node/base/i18n"
	"motcua/node/office"
	"motcua/node/web/api/schema"
	"motcua/replication/ratelimit"
)

// Base is the path below which all operations lie.
const Base = "/api/v1"

// maxRunning bounds the requests of one key that are in progress, so that no program crowds out the counter.
const maxRunning = 64

// service is the interface of one office. It is safe for concurrent use.
type service struct {
	office   *office.Office
	mux      *http.ServeMux
	schemas  schema.Set
	paths    map[string]map[string]any // of the OpenAPI document
	examples map[string]example        // by the id of the operation
	repeats  repeats
	search   Search
	uploaded ratelimit.Limiter

	mu      sync.Mutex
	running map[string]int // by key
}

// New makes the handler that answers below /api, and passes all other requests on to the pages.
func New(o *office.Office, search Search, pages http.Handler) http.Handler {
	s := &service{office: o, mux: http.NewServeMux(), paths: map[string]map[string]any{}, running: map[string]int{}}
	s.search, s.repeats.store = search, o.Store
	prepare := sync.OnceFunc(func() { // at the first call: most offices have no program
		s.examples = readExamples()
		s.addOperations()
		s.addDocument()
		s.mux.HandleFunc("/", s.noOperation)
	})
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasPrefix(r.URL.Path+"/", "/api/") {
			pages.ServeHTTP(w, r)
			return
		}
		w.Header().Set("Cache-Control", "no-store")
		w.Header().Set("X-Content-Type-Options", "nosniff")
		w.Header().Set("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'")
		prepare()
		s.mux.ServeHTTP(w, r)
	})
}

// addOperations lists every topic.
func (s *service) addOperations() {
	s.addKey()
	s.addProcedures()
	s.addOffices()
	s.addSharedLists()
	s.addDossiers()
	s.addSubmit()
	s.addFiles()
	s.addActs()
	s.addLiaison()
	s.addMessages()
	s.addOutgoing()
	s.addCertification()
	s.addEvents()
}

// call is one request of a program whose key is in force.
type call struct {
	ctx context.Context
	w   http.ResponseWriter
	r   *http.Request
	key apikey.Key
	// token is the identity of a POST, for the act that it asks for. keyToken is that of its Idempotency-Key alone.
	token, keyToken string
	opened          []io.Closer
}

func (c *call) close() {
	for _, f := range c.opened {
		f.Close()
	}
}

// actor is the account as which the key of a request acts.
func (s *service) actor(c *call) directory.Account { return s.office.Keys.Actor(c.key) }

// reader is the account as which the key of a request is recorded in access logs.
func (s *service) reader(c *call) directory.Account { return s.office.Keys.Reader(c.key) }

// langOf is the language in which rules and forms speak: English, unless Vietnamese is asked for first.
func langOf(r *http.Request) string {
	if strings.HasPrefix(strings.ToLower(r.Header.Get("Accept-Language")), string(i18n.VI)) {
		return string(i18n.VI)
	}
	return string(i18n.EN)
}

// admit runs a handler for the bearer of a key.
func (s *service) admit(w http.ResponseWriter, r *http.Request, handle func(*call) error) (err error) {
	r = r.WithContext(securitylog.WithOrigin(r.Context(), s.office.Code, r.RemoteAddr))
	var key apikey.Key
	defer func() { s.logAccess(r, key, err) }()

	scheme, secret, _ := strings.Cut(r.Header.Get("Authorization"), " ")
	if !strings.EqualFold(scheme, "Bearer") {
		return refuse(http.StatusUnauthorized, "key_missing",
			"send the header Authorization: Bearer KEY; the office's admin makes keys at /en/desk/keys")
	}
	key, err = s.office.Keys.Check(r.Context(), strings.TrimSpace(secret))
	if err != nil {
		return err
	}
	defer s.countRunning(key, -1)
	if s.countRunning(key, +1) > maxRunning {
		return refuse(http.StatusTooManyRequests, "busy",
			"the key has %d requests in progress; wait for an answer before you send more", maxRunning)
	}
	if r.Method != http.MethodGet {
		if err := s.office.Clock.Ready(); err != nil {
			return err
		}
	}
	c := &call{ctx: r.Context(), w: w, r: r, key: key}
	defer c.close()
	return handle(c)
}

// logAccess writes to the journal what a key has read, or that it was refused.
func (s *service) logAccess(r *http.Request, key apikey.Key, err error) {
	if err == nil {
		if r.Method == http.MethodGet {
			securitylog.Write(r.Context(), s.office.Log, "view", securitylog.OK, "", "key", key.ID, "route", r.Pattern)
		}
		return
	}
	p := problemOf(err, langOf(r))
	if p != nil && (p.Status == http.StatusUnauthorized || p.Status == http.StatusForbidden) {
		securitylog.Write(r.Context(), s.office.Log, "access", securitylog.Refused, "", "key", key.ID, "route", r.Pattern)
	}
}

// logSearch writes a search for a person to the journal, without its words.
func (s *service) logSearch(c *call, words string) {
	if words != "" {
		securitylog.Write(c.ctx, s.office.Log, "search", securitylog.OK, "", "key", c.key.ID, "route", c.r.Pattern)
	}
}

func (s *service) countRunning(k apikey.Key, more int) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.running[k.ID] += more
	return s.running[k.ID]
}

// noOperation answers for an address or a method that the interface has not.
func (s *service) noOperation(w http.ResponseWriter, r *http.Request) {
	var allowed []string
	other := r.Clone(r.Context())
	for _, other.Method = range []string{http.MethodGet, http.MethodPost, http.MethodPut, http.MethodDelete} {
		if _, pattern := s.mux.Handler(other); pattern != "/" {
			allowed = append(allowed, other.Method)
		}
	}
	if allowed == nil {
		s.fail(w, r, refuse(http.StatusNotFound, "no_operation", "no such address; %s/openapi.json lists all", Base))
		return
	}
	w.Header().Set("Allow", strings.Join(allowed, ", "))
	s.fail(w, r, refuse(http.StatusMethodNotAllowed, "no_operation", "use %s here", strings.Join(allowed, " or ")))
}
