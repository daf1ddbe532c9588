package api

import (
	"slices"
	"strings"

	"motcua/node/base/sorting"
	"motcua/node/dossier/action"
	"motcua/node/integration/events/cloudevent"
	"motcua/node/web/api/schema"
)

// ownCodes are the codes that handlers give to refuse.
const ownCodes = `
	ambiguous busy conflict denied exhausted file_kind idempotency_key_missing idempotency_key_reused internal
	invalid key_missing no_operation not_found other_field other_step personal_data plot_warning rule stopped
	too_large upload_unknown`

// ruleCodes are those of all services' rules.
const ruleCodes = `addressee again all_recalled amount answers asked authority begun case certification
	certification_number certification_signer child_only code collector concluded correction_waits date delivery duty
	elsewhere ended entry_day entry_number excess extended fixed free from handed_over here identity imitation
	in_charge in_time kind mandate many many_scans meanwhile message_closed message_count message_files message_rate
	message_text no_duty no_paper no_part no_payment no_posting no_register no_request no_result no_scan no_step
	not_asked not_at_once not_begun not_ended not_last nothing number office often on_its_way open opinion
	other_person outside owed papers person posted power procedure question quota rate_basis rate_fee reason receipt
	relief remarks reopen_step result result_holds role root_only same_scan scan_used second_officer sent settled
	source steps_left stopping text twice unanswered unasked unchanged uncharged until upgrade waiting warning_arrived
	way whom`

// addValues lists the values of some members of answers. Each list is a schema of its own, and the member stays plain
// text: a generated client must go on reading when a later version adds a value.
func (s *service) addValues() {
	list := func(name, of, member string, values []string) {
		sorting.Sort(values)
		s.schemas.Named[name] = &schema.Schema{
			Type: "string", Enum: slices.Compact(values),
			Description: "The values of " + of + "." + member + ". Later versions add others.",
		}
		s.schemas.Named[of].Properties[member].Description += " The schema " + name + " lists the values."
	}
	list("EventType", "Event", "type", eventTypes())
	list("ProblemCode", "Problem", "code", problemCodes())
	list("RuleCode", "Problem", "rule", strings.Fields(ruleCodes))
}

func eventTypes() []string {
	all := []string{cloudevent.HandedIn, cloudevent.Destroyed, cloudevent.Unreadable}
	for e := range action.All() {
		all = append(all, cloudevent.TypePrefix+e.Event)
	}
	return all
}

func problemCodes() []string {
	all := strings.Fields(ownCodes)
	for _, s := range sentinels {
		all = append(all, s.code)
	}
	for code := range statuses {
		all = append(all, string(code))
	}
	return all
}
