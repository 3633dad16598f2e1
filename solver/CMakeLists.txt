pkg_check_modules(Z3 REQUIRED IMPORTED_TARGET z3)
csnake_library(solver
  SOURCES compatibility.cc internal/bounds.cc internal/chains.cc internal/conjunctions.cc internal/forced.cc
          internal/links.cc internal/literals.cc internal/situations.cc z3/session.cc
  PUBLIC csnake::model
  PRIVATE PkgConfig::Z3)
csnake_batch(csnake_solver 2)
