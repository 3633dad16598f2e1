csnake_unit_test(impact SOURCES build_difference_test.cc changes_test.cc line_diff_test.cc lookups_test.cc named_inputs_test.cc own_output_test.cc recording_test.cc source_text_test.cc
                 unread_files_test.cc
                 LINK csnake::impact csnake_test_support)
