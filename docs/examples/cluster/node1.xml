<domain type='lxc'>
  <name>node1</name>
  <memory>262144</memory>
  <os>
    <type>exe</type>
    <init>/sbin/init</init>
  </os>
</domain>
