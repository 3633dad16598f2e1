# cmake -DHOOKS=instrument/hooks/hooks.h -DCC=clang -DOUT=file.cc -P EmbedHooks.cmake: preprocesses the header as C and as C++,
# for Clang and for GCC.
set(text "#include \"instrument/rewrite/hooks_text.h\"\n\nnamespace csnake::instrument {\n")
foreach(pair "kHooksC|c|gnu11" "kHooksCxx98|c++|gnu++98" "kHooksCxx|c++|gnu++11"
             "kGccHooksC|c|gnu11" "kGccHooksCxx98|c++|gnu++98" "kGccHooksCxx|c++|gnu++11")
  string(REPLACE "|" ";" pair "${pair}")
  list(GET pair 0 name)
  list(GET pair 1 language)
  list(GET pair 2 standard)
  set(family "")
  if(name MATCHES Gcc)
    set(family -DCSNAKE_FOR_GCC)
  endif()
  execute_process(COMMAND ${CC} -E -P ${family} -x ${language} -std=${standard} ${HOOKS} OUTPUT_VARIABLE hooks COMMAND_ERROR_IS_FATAL ANY)
  string(APPEND text "const std::string_view ${name} = R\"csnake(${hooks})csnake\";\n")
endforeach()
file(WRITE ${OUT} "${text}}  // namespace csnake::instrument\n")
