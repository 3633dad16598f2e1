# Splits the files of a Redis-style suite into their outermost blocks, because a whole file takes minutes, and --only
# still starts every server. The suite runs this file as one of its units.
#
#   BLOCK=UNIT:N     runs that block alone
#   UNITS=PATTERNS   without BLOCK: prints "block UNIT:N" for each block of the units that match
namespace eval csnake {
    variable depth 0 count 0 wanted 0 unit ""

    proc block {real args} {
        variable depth
        variable count
        variable wanted
        if {$depth == 0 && [incr count] != $wanted} return
        incr depth
        catch {uplevel 1 [list $real {*}$args]} result options
        incr depth -1
        return -options $options $result
    }

    proc load_unit {name} {
        set ::csnake::unit $name
        set ::csnake::count 0
        apply {{} {source tests/$::csnake::unit.tcl}}
    }
}

foreach name {start_server start_multiple_servers start_cluster test} {
    if {[info procs ::$name] eq ""} continue
    rename ::$name ::csnake_$name
    interp alias {} $name {} ::csnake::block ::csnake_$name
}
if {[info exists ::env(BLOCK)]} {
    lassign [split $::env(BLOCK) :] unit ::csnake::wanted
    if {$::csnake::wanted eq "all"} { set ::csnake::depth 1 }
    ::csnake::load_unit $unit
    if {$::csnake::depth == 0 && $::csnake::count < $::csnake::wanted} { error "there is no block $::env(BLOCK)" }
} else {
    foreach file [lsort -unique [glob -tails -directory tests {*}$::env(UNITS)]] {
        # Code between the blocks may need what a block has done. Such a unit runs as a whole.
        if {[catch {::csnake::load_unit [file rootname $file]}]} {
            puts "block $::csnake::unit:all"
        } else {
            for {set n 1} {$n <= $::csnake::count} {incr n} { puts "block $::csnake::unit:$n" }
        }
    }
    flush stdout
}
