package dev.statefulstack.servers.load;

import java.util.Map;
import java.util.concurrent.Callable;

/** Stores values under numbers in one system. After an error, the program closes it and creates another. */
interface Driver extends AutoCloseable {
    /** Creates the partitions, tables, queues or indices. It may run again. */
    default void prepare() throws Exception {}

    /** Returns when the servers have acknowledged all values. */
    void put(Map<Integer, byte[]> values) throws Exception;

    /** Returns how many values the servers have, of those with a number below this. */
    long count(int end) throws Exception;

    /** Opens one more connection, and returns a call that tells whether it is still open. Several threads call it. */
    default Callable<Boolean> connect() throws Exception {
        return Login.idleSocket(Login.address(), "");
    }

    @Override
    default void close() throws Exception {}
}
