package store

// PutTicket stores a number of the waiting hall under its day and name. The queue defines what a ticket is.
func (t *Tx) PutTicket(day, name string, ticket any) error {
	return t.put(tTicket.named(day).text(name), ticket)
}

// Tickets returns at most n numbers of a day, in the order of their names.
func Tickets[Ticket any](t *Tx, day string, n int) ([]Ticket, error) {
	return collect[Ticket](t, tTicket.named(day), nil, n)
}
