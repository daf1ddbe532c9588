package command

// KindDemandVouchers is the kind of DemandVouchers.
const KindDemandVouchers Kind = 110

// LevelVouchers is from which level on the directory vouches for sign-ins.
const LevelVouchers = 9

// DemandVouchers makes the province demand vouchers, for good. A server proposes it when every node reads them.
type DemandVouchers struct{}

// Kind returns KindDemandVouchers.
func (*DemandVouchers) Kind() Kind { return KindDemandVouchers }

// Level returns LevelVouchers.
func (*DemandVouchers) Level() uint32 { return LevelVouchers }

// Validate has nothing to check.
func (*DemandVouchers) Validate() error { return nil }
