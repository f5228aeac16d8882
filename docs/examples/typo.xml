<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="7" num_updates="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
    </nodes>
    <resources>
      <primitive id="fence-node1" class="stonith" type="external/libvirt">
        <instance_attributes id="fence-node1-params">
          <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
          <nvpair id="fence-node1-uri" name="hypervisor_uri" value="lxc+ssh://root@192.168.122.1/"/>
          <nvpair id="fence-node1-delay" name="pcmk_delay_base" value="10s"/>
        </instance_attributes>
        <operations>
          <op id="fence-node1-monitor" name="monitor" interval="60s" timeout="60s"/>
        </operations>
      </primitive>
      <primitive id="fence-node2" class="stonith" type="external/libvirt">
        <instance_attributes id="fence-node2-params">
          <nvpair id="fence-node2-hostlist" name="hostlist" value="node2"/>
          <nvpair id="fence-node2-uri" name="hypervisor_uri" value="lxc+shh://root@192.168.122.1/"/>
        </instance_attributes>
        <operations>
          <op id="fence-node2-monitor" name="monitor" interval="60s" timeout="60s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="ban-fence-node1" rsc="fence-node1" node="node1" score="-INFINITY"/>
      <rsc_location id="ban-fence-node2" rsc="fence-node2" node="node2" score="-INFINITY"/>
    </constraints>
  </configuration>
</cib>
