package wordimport

import "slices"

// markApplicant lets card and account fill in the first person of a form, if that is the applicant.
// It stops at the first sign of anybody else.
func markApplicant(items []*item) {
	items = askedSingly(items)
	start := slices.IndexFunc(items, func(q *item) bool { return parties.begin(q.Label) && !q.repeats })
	if start < 0 {
		return
	}
	name := items[start]
	context := name.Label + " " + name.Hint + " " + name.Section + " " + name.owner
	name.Required = name.Mark == Taken && name.Kind != Box && fields.begin(name.Label) && !optional.in(context) &&
		(name.under == nil || !optional.in(name.under.hint))
	about := "subject"
	switch {
	case name.Kind != Name || others.in(context):
		return
	case filers.in(name.Label + " " + name.Section):
		// A form with a ward appoints its guardian, who does not file for the applicant.
		if slices.ContainsFunc(items, (*item).namesWard) || !slices.ContainsFunc(items[start+1:], (*item).namesAgent) {
			about = "filer"
		}
	case !plainNames.are(name.Label):
		return
	}
	const nearName = 6 // questions
	seen := map[string]bool{}
	for i, q := range items[start:] {
		fact := q.fact()
		another := q.Kind == Name || parties.begin(q.Label) || others.in(withoutBrackets(q.Label))
		if q != name && (q.under != name.under || another && !sameParty.in(q.Label)) {
			return
		}
		if q.isIssueDay() && !followsCard(q, items[start:start+i]) {
			continue
		}
		home := homes.in(q.Label) || plainAddress.are(q.Label) && i <= nearName
		if fact != "" && !seen[fact] && (q.Kind != Address || home) {
			q.About, seen[fact] = about, true
		}
	}
}

// namesAgent tells whether a question asks for a guardian or an agent, who may file in the applicant's place.
func (q *item) namesAgent() bool {
	context := q.Label + " " + q.Section + " " + q.owner
	return q.Kind == Name && agents.in(context)
}

func (q *item) namesWard() bool { return q.Kind == Name && wards.in(q.Label+" "+q.Section+" "+q.owner) }

// followsCard tells whether a day of issue stands behind the applicant's identity number, or behind that and its
// issuer, and names no other document.
func followsCard(day *item, before []*item) bool {
	if documents.in(day.Label) && !identities.in(day.Label) {
		return false
	}
	for _, q := range slices.Backward(before) {
		if !issuedBy.begin(q.Label) {
			return q.Kind == Identity && q.About != ""
		}
	}
	return false
}
