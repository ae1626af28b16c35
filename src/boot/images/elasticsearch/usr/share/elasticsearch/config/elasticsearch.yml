# A volume of the tests is a folder of the machine's disk. By default, no replica goes to a disk with less than 15% free, however large it is.
cluster.routing.allocation.disk.watermark.low: 1gb
cluster.routing.allocation.disk.watermark.high: 750mb
cluster.routing.allocation.disk.watermark.flood_stage: 500mb
