<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="12" num_updates="0" cib-last-written="Mon Dec 28 09:15:02 2026">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="web"/>
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
      <node id="3" uname="node3"/>
      <node id="4" uname="node4"/>
    </nodes>
    <resources>
      <primitive id="fence-node1" class="stonith" type="external/libvirt">
        <instance_attributes id="fence-node1-params">
          <nvpair id="fence-node1-hostlist" name="hostlist" value="node1:ct1"/>
          <nvpair id="fence-node1-uri" name="hypervisor_uri" value="lxc+ssh://root@hv1.example.com/"/>
          <nvpair id="fence-node1-delay" name="pcmk_delay_max" value="5s"/>
        </instance_attributes>
        <operations>
          <op id="fence-node1-monitor" name="monitor" interval="60s" timeout="60s"/>
        </operations>
      </primitive>
      <primitive id="fence-node2" class="stonith" type="external/libvirt">
        <instance_attributes id="fence-node2-params">
          <nvpair id="fence-node2-hostlist" name="hostlist" value="node2:ct2"/>
          <nvpair id="fence-node2-uri" name="hypervisor_uri" value="lxc+ssh://root@hv1.example.com/"/>
          <nvpair id="fence-node2-delay" name="pcmk_delay_max" value="5s"/>
        </instance_attributes>
        <operations>
          <op id="fence-node2-monitor" name="monitor" interval="60s" timeout="60s"/>
        </operations>
      </primitive>
      <primitive id="fence-node3" class="stonith" type="external/libvirt">
        <instance_attributes id="fence-node3-params">
          <nvpair id="fence-node3-hostlist" name="hostlist" value="node3:ct3"/>
          <nvpair id="fence-node3-uri" name="hypervisor_uri" value="lxc+ssh://root@hv2.example.com/"/>
          <nvpair id="fence-node3-delay" name="pcmk_delay_max" value="5s"/>
        </instance_attributes>
        <operations>
          <op id="fence-node3-monitor" name="monitor" interval="60s" timeout="60s"/>
        </operations>
      </primitive>
      <primitive id="fence-node4" class="stonith" type="external/libvirt">
        <instance_attributes id="fence-node4-params">
          <nvpair id="fence-node4-hostlist" name="hostlist" value="node04:ct4"/>
          <nvpair id="fence-node4-uri" name="hypervisor_uri" value="lxc+ssh://root@hv2.example.com/"/>
          <nvpair id="fence-node4-delay" name="pcmk_delay_max" value="5s"/>
        </instance_attributes>
        <operations>
          <op id="fence-node4-monitor" name="monitor" interval="60s" timeout="60s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="ban-fence-node1" rsc="fence-node1" node="node1" score="-INFINITY"/>
      <rsc_location id="ban-fence-node2" rsc="fence-node2" node="node2" score="-INFINITY"/>
      <rsc_location id="ban-fence-node3" rsc="fence-node3" node="node3" score="-INFINITY"/>
      <rsc_location id="keep-fence-node3-from-node1" rsc="fence-node3" node="node1" score="-INFINITY"/>
      <rsc_location id="keep-fence-node3-from-node2" rsc="fence-node3" node="node2" score="-INFINITY"/>
      <rsc_location id="ban-fence-node4" rsc="fence-node4" node="node4" score="-INFINITY"/>
    </constraints>
  </configuration>
</cib>
