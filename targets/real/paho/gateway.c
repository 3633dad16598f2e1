// paho-gateway BROKER_URI UDP_PORT QOS: publishes each datagram that it gets, in a session that outlives connections.
// paho-gateway --version: prints the version of its library.
#include <MQTTAsync.h>
#include <netinet/in.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

static const char kTopic[] = "sensors/factory-2/hall-4/line-7/press-12/temperature";

static int fail(const char* what) {
  perror(what);
  return EXIT_FAILURE;
}

// Negative: the text is no number from 0 to `most`.
static int number_up_to(const char* text, int most) {
  char* end = nullptr;
  const long number = strtol(text, &end, 10);
  return end == text || *end != '\0' || number < 0 || number > most ? -1 : (int)number;
}

static void say_connected(void*, char*) { fputs("connected to the broker\n", stderr); }

static void say_lost(void*, char*) { fputs("lost the connection to the broker\n", stderr); }

static MQTTAsync connect_to(const char* uri) {
  MQTTAsync client = nullptr;
  MQTTAsync_connectOptions options = MQTTAsync_connectOptions_initializer;
  options.cleansession = 0;
  options.automaticReconnect = 1;
  int code = MQTTAsync_create(&client, uri, "gateway", MQTTCLIENT_PERSISTENCE_NONE, nullptr);
  if (code == MQTTASYNC_SUCCESS) {
    MQTTAsync_setConnected(client, nullptr, say_connected);
    MQTTAsync_setConnectionLostCallback(client, nullptr, say_lost);
    code = MQTTAsync_connect(client, &options);
  }
  if (code != MQTTASYNC_SUCCESS) {
    fprintf(stderr, "%s: %s\n", uri, MQTTAsync_strerror(code));
    return nullptr;
  }
  return client;
}

static int print_version() {
  for (const MQTTAsync_nameValue* one = MQTTAsync_getVersionInfo(); one->name != nullptr; ++one) {
    if (strcmp(one->name, "Version") == 0) printf("Paho C %s\n", one->value);
  }
  return EXIT_SUCCESS;
}

int main(int argc, char** argv) {
  if (argc == 2 && strcmp(argv[1], "--version") == 0) return print_version();
  const int port = argc == 4 ? number_up_to(argv[2], UINT16_MAX) : -1;
  const int qos = argc == 4 ? number_up_to(argv[3], 2) : -1;
  if (port < 0 || qos < 0) {
    fputs("usage: paho-gateway BROKER_URI UDP_PORT QOS\n", stderr);
    return EXIT_FAILURE;
  }
  const struct sockaddr_in address = {
      .sin_family = AF_INET, .sin_port = htons((uint16_t)port), .sin_addr = {htonl(INADDR_LOOPBACK)}};
  const int sensors = socket(AF_INET, SOCK_DGRAM, 0);
  if (sensors < 0 || bind(sensors, (const struct sockaddr*)&address, sizeof address) != 0) return fail("bind");
  MQTTAsync client = connect_to(argv[1]);
  if (client == nullptr) return EXIT_FAILURE;
  for (;;) {
    char reading[512];
    const ssize_t length = recv(sensors, reading, sizeof reading, 0);
    if (length < 0) return fail("recv");
    // Without a connection the library refuses the reading, which is then lost.
    MQTTAsync_send(client, kTopic, (int)length, reading, qos, 0, nullptr);
  }
}
