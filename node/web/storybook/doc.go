// Package storybook has a sample of every page in every state (empty, wrong, long, offline) and both languages, from
// made-up data. Each feature makes its own. `go run ./cmd/tools/storybook` serves them with an index. The product does
// not import this package.
//
// The tests here hold for every sample, in both languages: well-formed HTML with one h1 and unique ids, a label for
// every control, no inline style or script, a title that begins with "Lỗi:" or "Error:" while something on the form is
// wrong, every value typed kept, at most 50 KB with the style sheet.
package storybook
