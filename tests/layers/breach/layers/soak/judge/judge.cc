#include "soak/tuning.h"
#include "soak/search/search.h"
#include "runner/process/process.h"
#include "store/upgrade/catalogue.h"
