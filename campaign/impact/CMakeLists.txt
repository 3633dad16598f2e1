csnake_library(impact SOURCES build_difference.cc affected.cc changes.cc follow_up.cc line_diff.cc lookups.cc unread_files.cc named_inputs.cc open_watch.cc own_output.cc recording.cc
                              revision_changes.cc snapshot.cc source_text.cc stale.cc users.cc work_tree.cc
               PUBLIC csnake::model csnake::config csnake::runner csnake::store PRIVATE fmt::fmt)
csnake_batch(csnake_impact 2 stale.cc)
