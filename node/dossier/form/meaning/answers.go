package meaning

// Answers are the answers of a form, to be read by their meanings.
type Answers map[string]string

// Read takes answers as texts by the ids of their questions.
func Read(values map[string]string) Answers {
	a := make(Answers, len(values))
	for id, value := range values {
		if value != "" {
			a[flat(id)] = value
		}
	}
	return a
}

// Get is the answer that has the meaning of an id, in any spelling. It is "" for none.
func (a Answers) Get(id string) string { return a.first(bySpelling()[id].spellings) }

// Fact is what a group of questions says of its person. The group need not have a role.
func (a Answers) Fact(group string, fact Kind) string {
	if own := a.first(spellingsIn(group, fact)); own != "" {
		return own
	}

	role, _ := RoleOf(group)
	return a.Get(role.ID(fact))
}

// ForAnother tells that the requester has named a relation to the person concerned.
func (a Answers) ForAnother() bool {
	relation := a.Get(Relation)
	return relation != "" && relation != Self
}

// EndsAllowance tells that the form asks to end an allowance.
func (a Answers) EndsAllowance() bool { return a["request_kind"] == "end" }

func (a Answers) first(spellings []string) string {
	for _, id := range spellings {
		if a[id] != "" {
			return a[id]
		}
	}
	return ""
}
