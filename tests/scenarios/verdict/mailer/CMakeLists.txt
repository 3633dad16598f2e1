cmake_minimum_required(VERSION 3.20)
project(mailer CXX)
add_executable(mailer src/mailer.cc)
