package paymock

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"sync"
	"time"

	"motcua/node/base/sorting"
)

// The paths of the two services, and that of the form by which a person makes a transfer.
const (
	SePayPath    = "/sepay/v2/transactions"
	CassoPath    = "/casso/v2/transactions"
	TransferPath = "/sepay/transfer"
)

// Banks is SePay and Casso, which report the same transactions. Set its fields before the first request.
type Banks struct {
	Secret string
	Now    func() time.Time // nil for the real time

	mu       sync.Mutex
	faults   Faults
	lines    []transaction
	requests int
	limited  int
	recent   []time.Time // of the requests within the last second
}

type transaction struct {
	number        int
	account, text string
	amount        int64
	at            time.Time
}

func (b *Banks) now() time.Time {
	if b.Now == nil {
		return time.Now()
	}
	return b.Now()
}

// SetFaults replaces the faults. Lost counts as Down, and Slow is not made. Double lists each transaction twice.
func (b *Banks) SetFaults(f Faults) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.faults = f
}

// Transfer adds a transaction, with a negative amount for money that left. It returns the bank's number for it.
func (b *Banks) Transfer(account string, amount int64, text string, at time.Time) (reference string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	t := transaction{len(b.lines) + 1, account, text, amount, at}
	b.lines = append(b.lines, t)
	return t.reference()
}

func (t transaction) reference() string { return fmt.Sprintf("FT%08d", t.number) }

// Requests counts all requests, and those that exceeded three in a second.
func (b *Banks) Requests() (all, limited int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.requests, b.limited
}

func (b *Banks) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path == TransferPath && r.Method == http.MethodPost {
		amount, _ := strconv.ParseInt(r.FormValue("amount"), 10, 64)
		fmt.Fprintln(w, b.Transfer(r.FormValue("account"), amount, r.FormValue("text"), b.now()))
		return
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	b.requests++
	switch f, n := b.faults, b.requests; {
	case strikes(f.Down, n) || strikes(f.Lost, n):
		http.Error(w, "<html>Bad Gateway</html>", http.StatusBadGateway)
	case r.URL.Path == SePayPath:
		b.serveSePay(w, r)
	case r.URL.Path == CassoPath:
		b.serveCasso(w, r)
	default:
		http.NotFound(w, r)
	}
}

// overLimit counts a request against three in any second. All callers have one address.
func (b *Banks) overLimit() bool {
	now := b.now()
	b.recent = append(slices.DeleteFunc(b.recent, func(t time.Time) bool { return now.Sub(t) >= time.Second }), now)
	if len(b.recent) > 3 {
		b.limited++
	}
	return len(b.recent) > 3
}

// page returns a page of the transactions that are wanted, and how many pages there are.
func (b *Banks) page(number, size int, newestFirst bool, wanted func(transaction) bool) ([]transaction, int) {
	all := slices.DeleteFunc(slices.Clone(b.lines), func(t transaction) bool { return !wanted(t) })
	if b.faults.Double {
		all = append(all, all...)
	}
	sorting.SortFunc(all, func(s, t transaction) int { return cmp.Or(s.at.Compare(t.at), s.number-t.number) })
	if newestFirst {
		slices.Reverse(all)
	}
	return all[min(len(all), (number-1)*size):min(len(all), number*size)], (len(all) + size - 1) / size
}

// count reads a parameter of 1 to most, and returns 0 for a wrong one.
func count(q url.Values, name string, usual, most int) int {
	n, err := strconv.Atoi(cmp.Or(q.Get(name), strconv.Itoa(usual)))
	if err != nil || n < 1 || n > most {
		return 0
	}
	return n
}

func (b *Banks) serveSePay(w http.ResponseWriter, r *http.Request) {
	q := r.URL.Query()
	number, size := count(q, "page", 1, 1e6), count(q, "per_page", 20, 100)
	since := cmp.Or(q.Get("transaction_date_from"), "2000-01-01 00:00:00")
	from, err := time.ParseInLocation(time.DateTime, since, vietnam)
	refuse := func(status int) { writeJSON(w, status, object{"status": "error", "message": http.StatusText(status)}) }
	switch {
	case b.overLimit():
		w.Header().Set("Retry-After", "1")
		refuse(http.StatusTooManyRequests)
	case strikes(b.faults.Busy, b.requests):
		w.Header().Set("Retry-After", "120")
		refuse(http.StatusTooManyRequests)
	case r.Header.Get("Authorization") != "Bearer "+b.Secret:
		refuse(http.StatusUnauthorized)
	case err != nil || number == 0 || size == 0:
		refuse(http.StatusUnprocessableEntity)
	case strikes(b.faults.Error, b.requests): // status 200 and no body, as version 1 refuses
	default:
		lines, pages := b.page(number, size, q.Get("transaction_date_sort") != "asc", func(t transaction) bool {
			return !t.at.Before(from) && cmp.Or(q.Get("transfer_type"), t.direction()) == t.direction()
		})
		data := []object{}
		for _, t := range lines {
			data = append(data, t.atSePay())
		}
		writeJSON(w, http.StatusOK, object{"status": "success", "data": data, "meta": object{"pagination": object{
			"per_page": size, "current_page": number, "last_page": pages, "has_more": number < pages,
		}}})
	}
}

func (t transaction) direction() string {
	return map[bool]string{true: "in", false: "out"}[t.amount > 0]
}

func (t transaction) atSePay() object {
	id := sha256.Sum256([]byte(t.reference()))
	return object{
		"id":               fmt.Sprintf("%x-%x-%x-%x-%x", id[:4], id[4:6], id[6:8], id[8:10], id[10:16]),
		"transaction_date": t.at.In(vietnam).Format(time.DateTime), "account_number": t.account, "va": "",
		"transfer_type": t.direction(), "amount_in": max(t.amount, 0), "amount_out": max(-t.amount, 0),
		"transaction_content": t.text, "reference_number": t.reference(), "code": nil,
	}
}

func (b *Banks) serveCasso(w http.ResponseWriter, r *http.Request) {
	q := r.URL.Query()
	number, size := count(q, "page", 1, 1e6), count(q, "pageSize", 10, 1e6)
	from, err := time.ParseInLocation(time.DateOnly, q.Get("fromDate"), vietnam)
	refuse := func(status, code int) {
		writeJSON(w, status, object{"error": code, "message": http.StatusText(code), "data": nil})
	}
	switch {
	case strikes(b.faults.Busy, b.requests):
		w.Header().Set("X-Rate-Limit-Retry-After-Seconds", "120")
		refuse(http.StatusTooManyRequests, http.StatusTooManyRequests)
	case r.Header.Get("Authorization") != "Apikey "+b.Secret:
		refuse(http.StatusUnauthorized, http.StatusUnauthorized)
	case err != nil || number == 0 || size == 0:
		refuse(http.StatusBadRequest, http.StatusBadRequest)
	case strikes(b.faults.Error, b.requests):
		refuse(http.StatusOK, http.StatusInternalServerError)
	default:
		lines, pages := b.page(number, size, q.Get("sort") == "DESC", func(t transaction) bool { return !t.at.Before(from) })
		records := []object{}
		for _, t := range lines {
			records = append(records, object{
				"id": t.number, "tid": t.reference(), "description": t.text, "amount": t.amount,
				"when": t.at.In(vietnam).Format(time.DateTime), "bankSubAccId": t.account,
			})
		}
		writeJSON(w, http.StatusOK, object{"error": 0, "message": "success", "data": object{
			"page": number, "pageSize": size, "totalPages": pages, "records": records,
		}})
	}
}
