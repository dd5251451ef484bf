/* A simulated HSM (GM/T 0018). Its device opens only once, and a restart invalidates its sessions. */
#include "device.h"

enum { FAIL = 0x01000001, UNREACHABLE = 0x01000003, NO_KEY = 0x01000008, DENIED = 0x01000018 };
typedef struct { int restarts, index; } Session;
typedef struct { uint32_t bits; uint8_t x[64], y[64]; } PublicKey;

static int is_open;

static int alive(Session *session) { return get("absent") || session->restarts != get("restarts") ? UNREACHABLE : 0; }
static int allowed(Session *session, int index) { return alive(session) ?: session->index == index ? 0 : DENIED; }

static int export(const char *usage, int index, PublicKey *output) {
    uint8_t point[65];
    EVP_PKEY_CTX *key = load_key(usage, index);
    if (!key) return NO_KEY;
    EVP_PKEY_get_octet_string_param(EVP_PKEY_CTX_get0_pkey(key), "pub", point, sizeof point, NULL);
    EVP_PKEY_CTX_free(key);
    *output = (PublicKey){ .bits = 256 };
    memcpy(output->x + 32, point + 1, 32);
    memcpy(output->y + 32, point + 33, 32);
    return 0;
}

int SDF_OpenDevice(void **device) { *device = &is_open; return get("absent") ? UNREACHABLE : is_open++ ? FAIL : 0; }
int SDF_CloseDevice(void *device) { return is_open = 0; }
int SDF_CloseSession(Session *session) { free(session); return 0; }
int SDF_ExportSignPublicKey_ECC(Session *session, int index, PublicKey *key) { return alive(session) ?: export("sign", index, key); }
int SDF_ExportEncPublicKey_ECC(Session *session, int index, PublicKey *key) { return alive(session) ?: export("encrypt", index, key); }
int SDF_DestroyKey(Session *session, SessionKey *key) { return destroy_key(key); }

int SDF_OpenSession(void *device, Session **session) {
    *session = calloc(1, sizeof **session);
    (*session)->restarts = get("restarts");
    return 0;
}

int SDF_GetPrivateKeyAccessRight(Session *session, int index, char *password, uint32_t length) {
    if (get("access-error")) return get("access-error");
    if (length == strlen(PIN) && !memcmp(password, PIN, length)) session->index = index;
    else set("wrong-pins", get("wrong-pins") + 1);
    return allowed(session, index);
}

int SDF_InternalSign_ECC(Session *session, int index, uint8_t *digest, uint32_t length, Signature *signature) {
    return allowed(session, index) ?: sign(index, digest, length, signature) ? 0 : FAIL;
}

int SDF_ImportKeyWithISK_ECC(Session *session, int index, Wrapped *wrapped, SessionKey **key) {
    return allowed(session, index) ?: (*key = import_key(index, wrapped)) ? 0 : FAIL;
}

int SDF_Decrypt(Session *session, SessionKey *key, uint32_t algorithm, uint8_t *iv, uint8_t *input, int length, uint8_t *output, int *size) {
    return alive(session) ?: algorithm == SM4_CBC && decrypt(key, iv, input, length, output, size) ? 0 : FAIL;
}
