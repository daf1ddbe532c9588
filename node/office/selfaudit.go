package office

import (
	"slices"

	"motcua/node/records/selfaudit"
	"motcua/node/store/consistency"
)

// SelfAudit returns what audits the office, with the checks of all its services.
func (o *Office) SelfAudit() selfaudit.Auditor {
	return selfaudit.Auditor{Env: o.Env, Checks: o.audits}
}

func (o *Office) audits() (all []consistency.Check) {
	for _, m := range slices.Concat(o.coreModules(), o.featureModules(), o.Arrivals.added.All()) {
		all = append(all, m.Audits...)
	}
	return all
}
