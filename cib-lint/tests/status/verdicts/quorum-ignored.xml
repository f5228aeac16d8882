<cib have-quorum="0" dc-uuid="1" crm_feature_set="3.16.1" validate-with="pacemaker-3.9" admin_epoch="0" epoch="12" num_updates="6">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-0" name="dc-version" value="2.1.5-a3f44794f94"/>
        <nvpair id="cib-bootstrap-options-1" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-2" name="cluster-name" value="prod"/>
        <nvpair id="cib-bootstrap-options-3" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-4" name="stonith-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-5" name="no-quorum-policy" value="ignore"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="db1"/>
      <node id="2" uname="db2"/>
      <node id="3" uname="db3"/>
    </nodes>
    <resources>
      <primitive id="vmfence" class="stonith" type="fence_vmware_rest">
        <instance_attributes id="vmfence-p">
          <nvpair id="vmfence-p-0" name="ip" value="vc.example.com"/>
          <nvpair id="vmfence-p-1" name="username" value="fence@vsphere.local"/>
          <nvpair id="vmfence-p-2" name="password_script" value="/usr/local/sbin/fence-pw"/>
          <nvpair id="vmfence-p-3" name="ssl" value="1"/>
          <nvpair id="vmfence-p-4" name="pcmk_host_map" value="db1:DB1-prod;db2:DB2-prod;db3:DB3-prod"/>
        </instance_attributes>
        <operations>
          <op id="vmfence-op0" name="monitor" interval="60s" timeout="120s"/>
        </operations>
      </primitive>
      <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="vip-p">
          <nvpair id="vip-p-0" name="ip" value="192.0.2.100"/>
          <nvpair id="vip-p-1" name="cidr_netmask" value="24"/>
        </instance_attributes>
        <operations>
          <op id="vip-op0" name="monitor" interval="10s" timeout="20s"/>
        </operations>
      </primitive>
    </resources>
    <constraints/>
    <rsc_defaults>
      <meta_attributes id="rd">
        <nvpair id="rd-0" name="resource-stickiness" value="100"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="db1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="vmfence" class="stonith" type="fence_vmware_rest">
            <lrm_rsc_op id="vmfence_last_0" operation_key="vmfence_start_0" operation="start" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798527934" op-digest="7b0e903e620ed8d214907e02612284eb"/>
            <lrm_rsc_op id="vmfence_monitor_60000" operation_key="vmfence_monitor_60000" operation="monitor" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="60000" last-rc-change="1798527934" op-digest="620830102a576ac20d468fa70ca2ac1b"/>
          </lrm_resource>
          <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_start_0" operation="start" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798527934" op-digest="4aa0891ac759aa86e771d9c736ba9ce6"/>
            <lrm_rsc_op id="vip_monitor_10000" operation_key="vip_monitor_10000" operation="monitor" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1798527934" op-digest="68cdc5234aa997f49b2cba86a8123453"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="db2" in_ccm="false" crmd="offline" join="down" expected="down"/>
    <node_state id="3" uname="db3" in_ccm="false" crmd="offline" join="down" expected="down"/>
  </status>
</cib>
