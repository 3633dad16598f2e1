# cmake -DFILE=text -DHEADER=module/name.h -DFUNCTION=csnake::module::Name -DOUT=file.cc -P EmbedText.cmake: a file as a function
# that returns its text.
file(READ ${FILE} content)
string(REGEX REPLACE "::[^:]+$" "" namespace ${FUNCTION})
string(REGEX REPLACE "^.*::" "" name ${FUNCTION})
file(WRITE ${OUT} "#include \"${HEADER}\"\n\nnamespace ${namespace} {\n\nstd::string_view ${name}() {\n"
                  "  return R\"csnake(${content})csnake\";\n}\n\n}  // namespace ${namespace}\n")
