<domain type='lxc'>
  <name>web3</name>
  <memory>262144</memory>
  <os>
    <type>exe</type>
    <init>/sbin/init</init>
  </os>
</domain>
