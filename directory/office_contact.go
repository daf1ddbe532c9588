package directory

// ActContact sets the telephone number or address of an office. It holds at once and follows no decision, so it is
// not among the office's acts.
const ActContact ActKind = "contact"

// WithoutContact names the offices that are open on a day and lack a telephone number or an address.
func WithoutContact(on Date, offices ...Office) (out []OfficeCode) {
	for _, o := range offices {
		if o.Code != "" && o.Valid.Contains(on) && (o.Phone == "" || o.Address.VI == "") {
			out = append(out, o.Code)
		}
	}
	return out
}
