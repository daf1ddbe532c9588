// Package storybook is the rendering of the node's pages for programs outside the node, such as the storybook. The pages
// themselves belong to the features, in node/web/pages, and their layouts and widgets to node/web/ui.
//
// The tests here hold for every page of [motcua/node/web/storybook/sample], in both languages: well-formed HTML with one h1 and
// unique ids, a label for every control, no inline style or script, a title that begins with "Lỗi:" or "Error:" while
// something on the form is wrong, every value typed kept, at most 50 KB with the style sheet.
package storybook

import "motcua/node/web/ui"

type (
	Page  = ui.Page  // Page is the data of one page.
	Set   = ui.Set   // Set is every template in every language.
	Site  = ui.Site  // Site says whose page it is.
	Style = ui.Style // Style is a style sheet or script.
	QR    = ui.QR    // QR is a QR code, ready to draw.
)

// The sites.
const (
	Portal = ui.Portal // citizens
	Desk   = ui.Desk   // officers
)

// Templates returns the templates. All callers share them.
func Templates() *Set { return ui.Templates() }

// TemplateOf names the file that shows a page.
func TemplateOf(p Page) string { return ui.TemplateOf(p) }

// CSS returns the style sheet of a site.
func CSS(s Site) Style { return ui.CSS(s) }

// Scripts are the scripts of all pages.
func Scripts() []Style { return ui.Scripts() }

// Mark returns the sign of the service as an SVG image.
func Mark() []byte { return ui.Mark() }

// NewQR makes the QR code of a text.
func NewQR(s string) (QR, error) { return ui.NewQR(s) }
