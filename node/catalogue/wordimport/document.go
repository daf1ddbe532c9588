package wordimport

import "strings"

// nameDetail names the number, day or issuer of a document.
func (a *asker) nameDetail(n *naming, document string, labelled bool) bool {
	label := withoutBrackets(n.label)
	if issuedOn.end(label) && beginsLower(label) {
		label = lastWords(label, 2)
	}
	if m := lastDetail().FindStringSubmatch(label); m != nil && !labelled && documentIn(m[1]) != "" {
		document, label = documentIn(m[1]), m[2]
	}
	for _, d := range details {
		if document != "" && d.words.are(label) {
			n.label, n.of, a.document = d.label, document, document
			if document == registration && issuedBy.begin(d.label) {
				n.label = "Đã đăng ký tại"
			}
			return true
		}
	}
	name, _, _ := strings.Cut(documentIn(numberWord().ReplaceAllString(label, "")), ":")
	if numbers.are(label) {
		name = document
	}
	if name == "" || !numbers.end(label) {
		return false
	}
	n.label, a.document = "Số "+name, name
	return true
}

// documentIn is the name of the document with which a text ends, "" for none.
func documentIn(s string) string {
	const longest = 32 // words
	words := strings.Fields(lastWords(s, longest))
	found := ""
	for i := range words {
		if !documents.begin(strings.Join(words[i:min(i+4, len(words))], " ")) {
			continue
		}
		if found == "" || referrers.end(strings.Join(words[max(0, i-2):i], " ")) {
			found = strings.Join(words[i:], " ")
		}
	}
	return found
}
