cmake_minimum_required(VERSION 3.20)
project(mailer C)
add_executable(mailer src/mailer.c)
