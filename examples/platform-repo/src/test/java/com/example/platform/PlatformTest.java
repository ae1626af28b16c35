package com.example.platform;

import org.approvaltests.Approvals;
import org.junit.jupiter.api.Test;

/** Golden tests: a change to a stack or to the library shows up as a diff of the approved files. */
class PlatformTest {
    @Test
    void staging() {
        Approvals.verify(Platform.staging().yaml());
    }

    @Test
    void production() {
        Approvals.verify(Platform.production().yaml());
    }
}
