"""Computes what PostgreSQL stores for a password, so that the server never gets the password itself."""

import base64
import hashlib
import hmac
import os
import stringprep
import unicodedata

PROHIBITED = [getattr(stringprep, "in_table_" + name) for name in ("a1", "c21_c22", "c3", "c4", "c5", "c6", "c7", "c8", "c9")]


def prepared(password: str) -> str:
    """Applies SASLprep, and keeps a password that it rejects. Source: RFC 4013; postgres/postgres src/common/saslprep.c."""
    spaced = (" " if stringprep.in_table_c12(each) else each for each in password)
    text = "".join(each for each in spaced if not stringprep.in_table_b1(each))
    if not text or any(is_in(each) for each in text for is_in in PROHIBITED):
        return password
    right_to_left = [stringprep.in_table_d1(each) for each in text]
    if any(right_to_left) and (any(map(stringprep.in_table_d2, text)) or not right_to_left[0] or not right_to_left[-1]):
        return password
    return unicodedata.normalize("NFKC", text)


def verifier(password: str, salt: bytes = b"", iterations: int = 4096) -> str:
    """Has the format of RFC 5803, with a random salt by default."""
    salt = salt or os.urandom(16)
    salted = hashlib.pbkdf2_hmac("sha256", prepared(password).encode(), salt, iterations)
    stored = hashlib.sha256(hmac.digest(salted, b"Client Key", "sha256")).digest()
    parts = [base64.b64encode(part).decode() for part in (salt, stored, hmac.digest(salted, b"Server Key", "sha256"))]
    return f"SCRAM-SHA-256${iterations}:{parts[0]}${parts[1]}:{parts[2]}"


def matches(stored: str, password: str) -> bool:
    if not stored.startswith("SCRAM-SHA-256$"):
        return False
    iterations, salt = stored.split("$")[1].split(":")
    return stored == verifier(password, base64.b64decode(salt), int(iterations))
