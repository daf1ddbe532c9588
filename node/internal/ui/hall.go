package ui

// Renews tells whether a page comes again by itself, and so has the script.
func Renews(p Page) bool {
	r, ok := p.(interface{ PageRenews() bool })
	return ok && r.PageRenews()
}
