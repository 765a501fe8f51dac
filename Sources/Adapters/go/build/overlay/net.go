//go:build ignore

package net

// simInterfaces returns the interface with this index; with 0, both.
func simInterfaces(index int) (found []Interface) {
	hardware := HardwareAddr{2, 0, 10, 0, byte((sim.Me + 1) >> 8), byte(sim.Me + 1)}
	for _, each := range []Interface{
		{Index: 1, MTU: 65536, Name: "lo", Flags: FlagUp | FlagLoopback},
		{Index: 2, MTU: 1500, Name: "eth0", Flags: FlagUp, HardwareAddr: hardware},
	} {
		if index == 0 || index == each.Index {
			found = append(found, each)
		}
	}
	return found
}

// simAddresses returns the address of an interface; with nil, those of both.
func simAddresses(of *Interface) (found []Addr) {
	if of == nil || of.Index == 1 {
		found = append(found, &IPNet{IPv4(127, 0, 0, 1), CIDRMask(8, 32)})
	}
	if of == nil || of.Index == 2 {
		found = append(found, &IPNet{IPv4(10, 0, byte((sim.Me+1)>>8), byte(sim.Me+1)), CIDRMask(16, 32)})
	}
	return found
}

// simUnknownHost is the answer to every question of DNS. The nodes' names are in /etc/hosts.
func simUnknownHost(name string) error {
	if sim.Lack != nil {
		sim.Lack("the host " + name[:len(name)-1]) // Without the dot of the root.
	}
	return &DNSError{Err: errNoSuchHost.Error(), Name: name, IsNotFound: true}
}
