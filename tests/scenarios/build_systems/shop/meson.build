project('shop', 'c', 'cpp', default_options: ['werror=true', 'warning_level=2'])
headers = include_directories('include')
wire = shared_library('wire', 'src/wire.c', include_directories: headers)
till = executable('till', 'src/till.cc', 'src/ledger.cc', include_directories: headers, link_with: wire,
                  cpp_pch: 'pch/common.hh')
test('till', till)
