<cib validate-with="pacemaker-3.7" admin_epoch="0" epoch="6" num_updates="5" crm_feature_set="3.16.1" have-quorum="1" dc-uuid="2">
<configuration>
<crm_config>
<cluster_property_set id="cib-bootstrap-options">
<nvpair id="o1" name="dc-deadtime" value="4s"/>
<nvpair id="o2" name="stonith-timeout" value="40s"/>
<nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
<nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="2.1.5-a3f44794f94"/>
<nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
<nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="lab"/>
</cluster_property_set>
</crm_config>
<nodes>
<node id="1" uname="n1"/>
<node id="2" uname="n2"/>
</nodes>
<resources>
<primitive id="fence-n1" class="stonith" type="fence_lab">
<instance_attributes id="f1">
<nvpair id="f1-h" name="pcmk_host_list" value="n1"/>
<nvpair id="f1-t" name="tag" value="n1"/>
</instance_attributes>
<operations>
<op id="f1-m" name="monitor" interval="3s" timeout="20s"/>
</operations>
</primitive>
<primitive id="fence-n2" class="stonith" type="fence_lab">
<instance_attributes id="f2">
<nvpair id="f2-h" name="pcmk_host_list" value="n2"/>
<nvpair id="f2-t" name="tag" value="n2"/>
</instance_attributes>
<operations>
<op id="f2-m" name="monitor" interval="3s" timeout="20s"/>
</operations>
</primitive>
<group id="shop">
<primitive id="disk" class="ocf" provider="lab" type="svc">
<operations>
<op id="disk-m" name="monitor" interval="2s" timeout="20s"/>
</operations>
</primitive>
<primitive id="db" class="ocf" provider="lab" type="svc">
<operations>
<op id="db-m" name="monitor" interval="2s" timeout="20s"/>
<op id="db-s" name="start" interval="0" timeout="6s"/>
</operations>
<meta_attributes id="db-meta_attributes">
<nvpair id="db-meta_attributes-is-managed" name="is-managed" value="false"/>
</meta_attributes>
</primitive>
<primitive id="addr" class="ocf" provider="lab" type="svc">
<operations>
<op id="addr-m" name="monitor" interval="2s" timeout="20s"/>
</operations>
</primitive>
</group>
<primitive id="web" class="ocf" provider="lab" type="svc">
<operations>
<op id="web-m" name="monitor" interval="2s" timeout="20s"/>
</operations>
</primitive>
<clone id="cache-clone">
<meta_attributes id="cm">
<nvpair id="cm-p" name="promotable" value="true"/>
</meta_attributes>
<primitive id="cache" class="ocf" provider="lab" type="svc">
<operations>
<op id="cache-m" name="monitor" interval="2s" timeout="20s"/>
<op id="cache-mp" name="monitor" interval="3s" role="Promoted"/>
</operations>
</primitive>
</clone>
</resources>
<constraints>
<rsc_location id="not-own-1" rsc="fence-n1" node="n1" score="-INFINITY"/>
<rsc_location id="not-own-2" rsc="fence-n2" node="n2" score="-INFINITY"/>
<rsc_location id="shop-home" rsc="shop" node="n2" score="50"/>
<rsc_location id="web-home" rsc="web" node="n1" score="50"/>
</constraints>
<rsc_defaults>
<meta_attributes id="d">
<nvpair id="d-s" name="resource-stickiness" value="100"/>
</meta_attributes>
</rsc_defaults>
</configuration>
<status>
<node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
<lrm id="2">
<lrm_resources>
<lrm_resource id="fence-n1" type="fence_lab" class="stonith">
<lrm_rsc_op id="fence-n1_last_0" operation="start" crm_feature_set="3.16.1" transition-key="15:0:0:30e44c19-fcd9-41f7-bf23-95c7ce8ec852" exit-reason="" call-id="13" rc-code="0" op-status="0" interval="0" last-rc-change="1798421519" op-digest="4cd3c21cf3bd9575c1f9f9324a1b72fe" op-secure-params="  password  " op-secure-digest="4cd3c21cf3bd9575c1f9f9324a1b72fe"/>
<lrm_rsc_op id="fence-n1_monitor_3000" operation="monitor" crm_feature_set="3.16.1" transition-key="16:0:0:30e44c19-fcd9-41f7-bf23-95c7ce8ec852" exit-reason="" call-id="15" rc-code="0" op-status="0" interval="3000" last-rc-change="1798421519" op-digest="71e0460702269cd4d7460954fd669a79" op-secure-params="  password  " op-secure-digest="71e0460702269cd4d7460954fd669a79"/>
</lrm_resource>
<lrm_resource id="fence-n2" type="fence_lab" class="stonith">
<lrm_rsc_op id="fence-n2_last_0" operation="monitor" crm_feature_set="3.16.1" transition-key="9:0:7:30e44c19-fcd9-41f7-bf23-95c7ce8ec852" exit-reason="" call-id="9" rc-code="7" op-status="0" interval="0" last-rc-change="1798421519" op-digest="ffccfb3fb8a309ae0394095f024b4fd4" op-secure-params="  password  " op-secure-digest="ffccfb3fb8a309ae0394095f024b4fd4"/>
</lrm_resource>
<lrm_resource id="disk" type="svc" class="ocf" provider="lab">
<lrm_rsc_op id="disk_last_0" operation="start" crm_feature_set="3.16.1" transition-key="19:0:0:30e44c19-fcd9-41f7-bf23-95c7ce8ec852" exit-reason="" call-id="20" rc-code="0" op-status="0" interval="0" last-rc-change="1798421519" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
<lrm_rsc_op id="disk_monitor_2000" operation="monitor" crm_feature_set="3.16.1" transition-key="20:0:0:30e44c19-fcd9-41f7-bf23-95c7ce8ec852" exit-reason="" call-id="25" rc-code="0" op-status="0" interval="2000" last-rc-change="1798421519" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
</lrm_resource>
<lrm_resource id="db" type="svc" class="ocf" provider="lab">
<lrm_rsc_op id="db_last_0" operation="start" crm_feature_set="3.16.1" transition-key="21:0:0:30e44c19-fcd9-41f7-bf23-95c7ce8ec852" exit-reason="" call-id="30" rc-code="0" op-status="0" interval="0" last-rc-change="1798421519" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
<lrm_rsc_op id="db_monitor_2000" operation="monitor" crm_feature_set="3.16.1" transition-key="22:0:0:30e44c19-fcd9-41f7-bf23-95c7ce8ec852" exit-reason="" call-id="31" rc-code="0" op-status="0" interval="2000" last-rc-change="1798421519" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
<lrm_rsc_op id="db_last_failure_0" operation="monitor" crm_feature_set="3.16.1" transition-key="22:0:0:30e44c19-fcd9-41f7-bf23-95c7ce8ec852" exit-reason="" call-id="31" rc-code="7" op-status="0" interval="2000" last-rc-change="1798421525" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
</lrm_resource>
<lrm_resource id="addr" type="svc" class="ocf" provider="lab">
<lrm_rsc_op id="addr_last_0" operation="stop" crm_feature_set="3.16.1" transition-key="15:4:0:30e44c19-fcd9-41f7-bf23-95c7ce8ec852" exit-reason="" call-id="42" rc-code="0" op-status="0" interval="0" last-rc-change="1798421525" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
<lrm_rsc_op id="addr_monitor_2000" operation="monitor" crm_feature_set="3.16.1" transition-key="24:0:0:30e44c19-fcd9-41f7-bf23-95c7ce8ec852" exit-reason="" call-id="38" rc-code="0" op-status="0" interval="2000" last-rc-change="1798421519" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
</lrm_resource>
<lrm_resource id="web" type="svc" class="ocf" provider="lab">
<lrm_rsc_op id="web_last_0" operation="monitor" crm_feature_set="3.16.1" transition-key="13:0:7:30e44c19-fcd9-41f7-bf23-95c7ce8ec852" exit-reason="" call-id="29" rc-code="7" op-status="0" interval="0" last-rc-change="1798421519" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
</lrm_resource>
<lrm_resource id="cache" type="svc" class="ocf" provider="lab">
<lrm_rsc_op id="cache_last_0" operation="start" crm_feature_set="3.16.1" transition-key="33:0:0:30e44c19-fcd9-41f7-bf23-95c7ce8ec852" exit-reason="" call-id="39" rc-code="0" op-status="0" interval="0" last-rc-change="1798421519" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
<lrm_rsc_op id="cache_monitor_2000" operation="monitor" crm_feature_set="3.16.1" transition-key="25:1:0:30e44c19-fcd9-41f7-bf23-95c7ce8ec852" exit-reason="" call-id="40" rc-code="0" op-status="0" interval="2000" last-rc-change="1798421519" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
</lrm_resource>
</lrm_resources>
</lrm>
<transient_attributes id="2">
<instance_attributes id="status-2">
<nvpair id="status-2-.feature-set" name="#feature-set" value="3.16.1"/>
<nvpair id="status-2-master-cache" name="master-cache" value="5"/>
<nvpair id="status-2-last-failure-db.monitor_2000" name="last-failure-db#monitor_2000" value="1798421525"/>
<nvpair id="status-2-fail-count-db.monitor_2000" name="fail-count-db#monitor_2000" value="1"/>
</instance_attributes>
</transient_attributes>
</node_state>
<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
<transient_attributes id="1">
<instance_attributes id="status-1">
<nvpair id="status-1-.feature-set" name="#feature-set" value="3.16.1"/>
<nvpair id="status-1-master-cache" name="master-cache" value="10"/>
</instance_attributes>
</transient_attributes>
<lrm id="1">
<lrm_resources>
<lrm_resource id="fence-n1" type="fence_lab" class="stonith">
<lrm_rsc_op id="fence-n1_last_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:0:7:30e44c19-fcd9-41f7-bf23-95c7ce8ec852" exit-reason="" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1798421518" op-digest="4cd3c21cf3bd9575c1f9f9324a1b72fe" op-secure-params="  password  " op-secure-digest="4cd3c21cf3bd9575c1f9f9324a1b72fe"/>
</lrm_resource>
<lrm_resource id="fence-n2" type="fence_lab" class="stonith">
<lrm_rsc_op id="fence-n2_last_0" operation="start" crm_feature_set="3.16.1" transition-key="17:0:0:30e44c19-fcd9-41f7-bf23-95c7ce8ec852" exit-reason="" call-id="22" rc-code="0" op-status="0" interval="0" last-rc-change="1798421519" op-digest="ffccfb3fb8a309ae0394095f024b4fd4" op-secure-params="  password  " op-secure-digest="ffccfb3fb8a309ae0394095f024b4fd4"/>
<lrm_rsc_op id="fence-n2_monitor_3000" operation="monitor" crm_feature_set="3.16.1" transition-key="18:0:0:30e44c19-fcd9-41f7-bf23-95c7ce8ec852" exit-reason="" call-id="23" rc-code="0" op-status="0" interval="3000" last-rc-change="1798421519" op-digest="d075e6bbe7d16804a28256058e6419c7" op-secure-params="  password  " op-secure-digest="d075e6bbe7d16804a28256058e6419c7"/>
</lrm_resource>
<lrm_resource id="disk" type="svc" class="ocf" provider="lab">
<lrm_rsc_op id="disk_last_0" operation="monitor" crm_feature_set="3.16.1" transition-key="3:0:7:30e44c19-fcd9-41f7-bf23-95c7ce8ec852" exit-reason="" call-id="16" rc-code="7" op-status="0" interval="0" last-rc-change="1798421519" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
</lrm_resource>
<lrm_resource id="db" type="svc" class="ocf" provider="lab">
<lrm_rsc_op id="db_last_0" operation="monitor" crm_feature_set="3.16.1" transition-key="4:0:7:30e44c19-fcd9-41f7-bf23-95c7ce8ec852" exit-reason="" call-id="17" rc-code="7" op-status="0" interval="0" last-rc-change="1798421519" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
</lrm_resource>
<lrm_resource id="addr" type="svc" class="ocf" provider="lab">
<lrm_rsc_op id="addr_last_0" operation="monitor" crm_feature_set="3.16.1" transition-key="5:0:7:30e44c19-fcd9-41f7-bf23-95c7ce8ec852" exit-reason="" call-id="21" rc-code="7" op-status="0" interval="0" last-rc-change="1798421519" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
</lrm_resource>
<lrm_resource id="web" type="svc" class="ocf" provider="lab">
<lrm_rsc_op id="web_last_0" operation="start" crm_feature_set="3.16.1" transition-key="29:0:0:30e44c19-fcd9-41f7-bf23-95c7ce8ec852" exit-reason="" call-id="33" rc-code="0" op-status="0" interval="0" last-rc-change="1798421519" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
<lrm_rsc_op id="web_monitor_2000" operation="monitor" crm_feature_set="3.16.1" transition-key="30:0:0:30e44c19-fcd9-41f7-bf23-95c7ce8ec852" exit-reason="" call-id="35" rc-code="0" op-status="0" interval="2000" last-rc-change="1798421519" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
</lrm_resource>
<lrm_resource id="cache" type="svc" class="ocf" provider="lab">
<lrm_rsc_op id="cache_last_0" operation="promote" crm_feature_set="3.16.1" transition-key="28:1:0:30e44c19-fcd9-41f7-bf23-95c7ce8ec852" exit-reason="" call-id="36" rc-code="0" op-status="0" interval="0" last-rc-change="1798421519" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
<lrm_rsc_op id="cache_monitor_3000" operation="monitor" crm_feature_set="3.16.1" transition-key="29:1:8:30e44c19-fcd9-41f7-bf23-95c7ce8ec852" exit-reason="" call-id="37" rc-code="8" op-status="0" interval="3000" last-rc-change="1798421519" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
</lrm_resource>
</lrm_resources>
</lrm>
</node_state>
</status>
</cib>
