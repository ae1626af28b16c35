"""delay.py PORT TARGET MILLISECONDS: forwards TCP to a port on the loopback address, and adds this round-trip time. The kernel may lack netem."""

import asyncio
import contextlib
import sys
import time

DELAY = int(sys.argv[3]) / 2000


async def forward(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    queue: asyncio.Queue[tuple[float, bytes]] = asyncio.Queue(256)

    async def receive() -> None:
        with contextlib.suppress(OSError):
            while data := await reader.read(1 << 16):
                await queue.put((time.monotonic() + DELAY, data))
        await queue.put((time.monotonic() + DELAY, b""))

    receiving = asyncio.create_task(receive())
    with contextlib.suppress(OSError):
        while (entry := await queue.get())[1]:
            await asyncio.sleep(entry[0] - time.monotonic())
            writer.write(entry[1])
            await writer.drain()
    receiving.cancel()
    writer.close()


async def connect(from_client: asyncio.StreamReader, to_client: asyncio.StreamWriter) -> None:
    # TCP's own handshake.
    await asyncio.sleep(2 * DELAY)
    from_server, to_server = await asyncio.open_connection("127.0.0.1", int(sys.argv[2]))
    await asyncio.gather(forward(from_client, to_server), forward(from_server, to_client))


async def main() -> None:
    await (await asyncio.start_server(connect, port=int(sys.argv[1]))).serve_forever()


asyncio.run(main())
