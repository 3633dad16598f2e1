csnake_library(disturb SOURCES production.cc stress.cc trigger.cc PUBLIC csnake::model)
