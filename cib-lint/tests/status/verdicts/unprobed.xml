<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="12" have-quorum="1" dc-uuid="1">
 <configuration>
  <crm_config/>
  <nodes><node id="1" uname="ash"/><node id="2" uname="elm"/></nodes>
  <resources>
   <primitive id="power" class="stonith" type="fence_sbd"><instance_attributes id="power-a"><nvpair id="power-d" name="devices" value="/dev/disk/by-id/sbd"/></instance_attributes></primitive>
   <primitive id="shop" class="ocf" provider="heartbeat" type="Dummy"><operations><op id="shop-m" name="monitor" interval="10s"/></operations></primitive>
  </resources>
  <constraints></constraints>
  <rsc_defaults><meta_attributes id="d"><nvpair id="d-s" name="resource-stickiness" value="100"/></meta_attributes></rsc_defaults>
 </configuration>
 <status>
  <node_state id="1" uname="ash" in_ccm="true" crmd="online" join="member" expected="member">
   <lrm id="1"><lrm_resources>
    <lrm_resource id="power" class="stonith" type="fence_sbd"><lrm_rsc_op id="power_last_0" operation_key="power_start_0" operation="start" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1780299910" transition-key="4:1:0:00000000-0000-4000-8000-000000000001"/></lrm_resource>
   </lrm_resources></lrm>
  </node_state>
  <node_state id="2" uname="elm" in_ccm="true" crmd="online" join="member" expected="member">
   <lrm id="2"><lrm_resources>
    <lrm_resource id="power" class="stonith" type="fence_sbd"><lrm_rsc_op id="power_last_0" operation_key="power_monitor_0" operation="monitor" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1780299900" transition-key="1:1:7:00000000-0000-4000-8000-000000000001"/></lrm_resource>
   </lrm_resources></lrm>
  </node_state>
 </status>
</cib>
