<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="12" have-quorum="1" dc-uuid="1">
 <configuration>
  <crm_config/>
  <nodes><node id="1" uname="ash"/><node id="2" uname="elm"/></nodes>
  <resources>
   <primitive id="power" class="stonith" type="fence_sbd"><instance_attributes id="power-a"><nvpair id="power-d" name="devices" value="/dev/disk/by-id/sbd"/></instance_attributes></primitive>
   <primitive id="shop" class="ocf" provider="heartbeat" type="Dummy"><operations><op id="shop-m" name="monitor" interval="10s"/></operations></primitive>
   <clone id="gateways"><meta_attributes id="g-meta"><nvpair id="g-meta-1" name="target-role" value="Stopped"/></meta_attributes><primitive id="gateway" class="ocf" provider="pacemaker" type="ping"><instance_attributes id="g-a"><nvpair id="g-n" name="name" value="uplink"/><nvpair id="g-h" name="host_list" value="192.0.2.1"/></instance_attributes></primitive></clone>
  </resources>
  <constraints><rsc_location id="shop-online" rsc="shop"><rule id="r" score="-INFINITY" boolean-op="or"><expression id="e1" attribute="uplink" operation="not_defined"/><expression id="e2" attribute="uplink" operation="lt" value="1"/></rule></rsc_location></constraints>
  <rsc_defaults><meta_attributes id="d"><nvpair id="d-s" name="resource-stickiness" value="100"/></meta_attributes></rsc_defaults>
 </configuration>
 <status>
  <node_state id="1" uname="ash" in_ccm="true" crmd="online" join="member" expected="member">
   <lrm id="1"><lrm_resources>
    <lrm_resource id="shop" class="ocf" provider="heartbeat" type="Dummy"><lrm_rsc_op id="shop_last_0" operation_key="shop_stop_0" operation="stop" call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1780300803" transition-key="9:1:0:00000000-0000-4000-8000-000000000001"/></lrm_resource>
    <lrm_resource id="power" class="stonith" type="fence_sbd"><lrm_rsc_op id="power_last_0" operation_key="power_start_0" operation="start" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1780299910" transition-key="4:1:0:00000000-0000-4000-8000-000000000001"/></lrm_resource>
    <lrm_resource id="gateway" class="ocf" provider="pacemaker" type="ping"><lrm_rsc_op id="gateway_last_0" operation_key="gateway_stop_0" operation="stop" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1780300800" transition-key="8:1:0:00000000-0000-4000-8000-000000000001"/></lrm_resource>
   </lrm_resources></lrm>
  </node_state>
  <node_state id="2" uname="elm" in_ccm="true" crmd="online" join="member" expected="member">
   <lrm id="2"><lrm_resources>
    <lrm_resource id="shop" class="ocf" provider="heartbeat" type="Dummy"><lrm_rsc_op id="shop_last_0" operation_key="shop_monitor_0" operation="monitor" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1780299900" transition-key="1:1:7:00000000-0000-4000-8000-000000000001"/></lrm_resource>
    <lrm_resource id="power" class="stonith" type="fence_sbd"><lrm_rsc_op id="power_last_0" operation_key="power_monitor_0" operation="monitor" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1780299900" transition-key="1:1:7:00000000-0000-4000-8000-000000000001"/></lrm_resource>
    <lrm_resource id="gateway" class="ocf" provider="pacemaker" type="ping"><lrm_rsc_op id="gateway_last_0" operation_key="gateway_stop_0" operation="stop" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1780300800" transition-key="8:1:0:00000000-0000-4000-8000-000000000001"/></lrm_resource>
   </lrm_resources></lrm>
  </node_state>
 </status>
</cib>
