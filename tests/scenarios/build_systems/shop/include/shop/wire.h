#pragma once

#ifdef __cplusplus
extern "C" {
#endif

int SendAll(int file, const char* text);

#ifdef __cplusplus
}
#endif
