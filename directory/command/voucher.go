package command

// KindDemandVouchers is the kind of DemandVouchers.
const KindDemandVouchers Kind = 110

// DemandVouchers turns on the rules of the tables that came with vouchers. The leader proposes it at its first start.
type DemandVouchers struct{}

// Kind returns KindDemandVouchers.
func (*DemandVouchers) Kind() Kind { return KindDemandVouchers }

// Validate has nothing to check.
func (*DemandVouchers) Validate() error { return nil }
