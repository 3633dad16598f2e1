build-csnake/mailer: src/mailer.cc
	mkdir -p build-csnake
	$(CXX) -O1 $< -o $@
