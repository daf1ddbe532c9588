// Package simulator has the tests that play a whole province in virtual time, with production's code.
//
// The files sim_* are the simulator, which draws a story from a seed; begin with sim_test.go. The files virtual_* are
// the province with its faults, and fixed scenarios. The files stolen_* ask what a stolen node can get. Package model
// works out the expected answers, and shares no code with the product.
package simulator
