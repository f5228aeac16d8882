<cib validate-with="pacemaker-3.9" epoch="5" num_updates="88" admin_epoch="0" crm_feature_set="3.16.1" cib-last-written="Sat Dec 26 23:05:59 2026" have-quorum="1" dc-uuid="2">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-dc-deadtime" name="dc-deadtime" value="3s"/>
        <nvpair id="cib-bootstrap-options-stonith-max-attempts" name="stonith-max-attempts" value="2"/>
        <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="2.1.5-a3f44794f94"/>
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="pg"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="pg1"/>
      <node id="2" uname="pg2"/>
    </nodes>
    <resources>
      <primitive id="fence" class="stonith" type="fence_dummy">
        <instance_attributes id="fence-params">
          <nvpair id="fence-params-pcmk_host_list" name="pcmk_host_list" value="pg1 pg2"/>
        </instance_attributes>
      </primitive>
      <group id="postgres-group">
        <primitive id="fs-data" class="ocf" provider="example" type="Service">
          <operations>
            <op id="fs-data-monitor" name="monitor" interval="3s" timeout="20s"/>
            <op id="fs-data-start" name="start" interval="0s" timeout="6s"/>
          </operations>
        </primitive>
        <primitive id="postgres" class="ocf" provider="example" type="Service">
          <instance_attributes id="postgres-params">
            <nvpair id="postgres-params-password" name="password" value="Tr0ub4dor"/>
          </instance_attributes>
          <operations>
            <op id="postgres-monitor" name="monitor" interval="3s" timeout="20s"/>
            <op id="postgres-start" name="start" interval="0s" timeout="6s"/>
          </operations>
        </primitive>
      </group>
      <primitive id="vip" class="ocf" provider="example" type="Service">
        <operations>
          <op id="vip-monitor" name="monitor" interval="3s" timeout="20s"/>
          <op id="vip-start" name="start" interval="0s" timeout="6s"/>
        </operations>
      </primitive>
      <primitive id="backup" class="ocf" provider="example" type="Service">
        <operations>
          <op id="backup-monitor" name="monitor" interval="3s" timeout="20s" on-fail="block"/>
          <op id="backup-start" name="start" interval="0s" timeout="6s"/>
        </operations>
      </primitive>
      <clone id="cache-clone">
        <meta_attributes id="cache-meta">
          <nvpair id="cache-meta-promotable" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="cache" class="ocf" provider="pacemaker" type="Stateful"/>
      </clone>
    </resources>
    <constraints>
      <rsc_colocation id="vip-with-postgres" rsc="vip" with-rsc="postgres-group" score="INFINITY"/>
      <rsc_order id="postgres-then-vip" first="postgres-group" then="vip"/>
      <rsc_location id="postgres-on-pg2" rsc="postgres-group" node="pg2" score="500"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="defaults-resource-stickiness" name="resource-stickiness" value="1"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="pg1" in_ccm="true" crmd="online" crm-debug-origin="do_update_resource" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-.feature-set" name="#feature-set" value="3.16.1"/>
          <nvpair id="status-1-master-cache" name="master-cache" value="10"/>
          <nvpair id="status-1-last-failure-postgres.start_0" name="last-failure-postgres#start_0" value="1798326366"/>
          <nvpair id="status-1-fail-count-postgres.start_0" name="fail-count-postgres#start_0" value="INFINITY"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="fence" type="fence_dummy" class="stonith">
            <lrm_rsc_op id="fence_last_0" operation="start" crm_feature_set="3.16.1" transition-key="13:0:0:c4b59add-642b-4139-a857-0a3279d19c2a" exit-reason="" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1798326359" exec-time="26" op-digest="6545c17e84bc8607e7ecd29f2746e6f9"/>
          </lrm_resource>
          <lrm_resource id="fs-data" type="Service" class="ocf" provider="example">
            <lrm_rsc_op id="fs-data_last_0" operation="stop" crm_feature_set="3.16.1" transition-key="6:8:0:c4b59add-642b-4139-a857-0a3279d19c2a" exit-reason="" call-id="37" rc-code="0" op-status="0" interval="0" last-rc-change="1798326366" exec-time="14" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  password  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="fs-data_monitor_3000" operation="monitor" crm_feature_set="3.16.1" transition-key="8:6:0:c4b59add-642b-4139-a857-0a3279d19c2a" exit-reason="" call-id="33" rc-code="0" op-status="0" interval="3000" last-rc-change="1798326366" exec-time="15" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" op-secure-params="  password  " op-secure-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="postgres" type="Service" class="ocf" provider="example">
            <lrm_rsc_op id="postgres_last_0" operation="stop" crm_feature_set="3.16.1" transition-key="2:8:0:c4b59add-642b-4139-a857-0a3279d19c2a" exit-reason="" call-id="35" rc-code="0" op-status="0" interval="0" last-rc-change="1798326366" exec-time="7" op-digest="7e8a87169557fab571828e96352dc34b" op-secure-params="  password  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="postgres_last_failure_0" operation="start" crm_feature_set="3.16.1" transition-key="9:6:0:c4b59add-642b-4139-a857-0a3279d19c2a" exit-reason="cannot open the data directory" call-id="34" rc-code="1" op-status="0" interval="0" last-rc-change="1798326366" exec-time="10" op-digest="7e8a87169557fab571828e96352dc34b"/>
          </lrm_resource>
          <lrm_resource id="vip" type="Service" class="ocf" provider="example">
            <lrm_rsc_op id="vip_last_0" operation="monitor" crm_feature_set="3.16.1" transition-key="4:0:7:c4b59add-642b-4139-a857-0a3279d19c2a" exit-reason="" call-id="18" rc-code="7" op-status="0" interval="0" last-rc-change="1798326359" exec-time="48" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  password  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="backup" type="Service" class="ocf" provider="example">
            <lrm_rsc_op id="backup_last_0" operation="start" crm_feature_set="3.16.1" transition-key="24:0:0:c4b59add-642b-4139-a857-0a3279d19c2a" exit-reason="" call-id="27" rc-code="0" op-status="0" interval="0" last-rc-change="1798326359" exec-time="49" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  password  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="backup_monitor_3000" operation="monitor" crm_feature_set="3.16.1" transition-key="25:0:0:c4b59add-642b-4139-a857-0a3279d19c2a" exit-reason="" call-id="29" rc-code="0" op-status="0" interval="3000" last-rc-change="1798326360" exec-time="30" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" op-secure-params="  password  " op-secure-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="cache" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cache_last_0" operation="promote" crm_feature_set="3.16.1" transition-key="21:1:0:c4b59add-642b-4139-a857-0a3279d19c2a" exit-reason="" call-id="31" rc-code="0" op-status="0" interval="0" last-rc-change="1798326360" exec-time="50" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="pg2" in_ccm="true" crmd="online" crm-debug-origin="do_update_resource" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-.feature-set" name="#feature-set" value="3.16.1"/>
          <nvpair id="status-2-master-cache" name="master-cache" value="5"/>
          <nvpair id="status-2-last-failure-postgres.monitor_3000" name="last-failure-postgres#monitor_3000" value="1798326365"/>
          <nvpair id="status-2-fail-count-postgres.monitor_3000" name="fail-count-postgres#monitor_3000" value="1"/>
          <nvpair id="status-2-last-failure-postgres.start_0" name="last-failure-postgres#start_0" value="1798326366"/>
          <nvpair id="status-2-fail-count-postgres.start_0" name="fail-count-postgres#start_0" value="INFINITY"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="fence" type="fence_dummy" class="stonith">
            <lrm_rsc_op id="fence_last_0" operation="monitor" crm_feature_set="3.16.1" transition-key="7:0:7:c4b59add-642b-4139-a857-0a3279d19c2a" exit-reason="" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1798326359" exec-time="16" op-digest="6545c17e84bc8607e7ecd29f2746e6f9"/>
          </lrm_resource>
          <lrm_resource id="fs-data" type="Service" class="ocf" provider="example">
            <lrm_rsc_op id="fs-data_last_0" operation="start" crm_feature_set="3.16.1" transition-key="7:8:0:c4b59add-642b-4139-a857-0a3279d19c2a" exit-reason="" call-id="42" rc-code="0" op-status="0" interval="0" last-rc-change="1798326366" exec-time="8" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  password  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="fs-data_monitor_3000" operation="monitor" crm_feature_set="3.16.1" transition-key="8:8:0:c4b59add-642b-4139-a857-0a3279d19c2a" exit-reason="" call-id="43" rc-code="0" op-status="0" interval="3000" last-rc-change="1798326366" exec-time="10" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" op-secure-params="  password  " op-secure-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="postgres" type="Service" class="ocf" provider="example">
            <lrm_rsc_op id="postgres_last_0" operation="stop" crm_feature_set="3.16.1" transition-key="3:6:0:c4b59add-642b-4139-a857-0a3279d19c2a" exit-reason="" call-id="39" rc-code="0" op-status="0" interval="0" last-rc-change="1798326366" exec-time="16" op-digest="7e8a87169557fab571828e96352dc34b" op-secure-params="  password  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="postgres_monitor_3000" operation="monitor" crm_feature_set="3.16.1" transition-key="17:0:0:c4b59add-642b-4139-a857-0a3279d19c2a" exit-reason="" call-id="30" rc-code="0" op-status="0" interval="3000" last-rc-change="1798326359" exec-time="16" op-digest="cf4b1ae8af9e091fc02c185848fc1eb8" op-secure-params="  password  " op-secure-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
            <lrm_rsc_op id="postgres_last_failure_0" operation="start" crm_feature_set="3.16.1" transition-key="10:4:0:c4b59add-642b-4139-a857-0a3279d19c2a" exit-reason="cannot open the data directory" call-id="38" rc-code="1" op-status="0" interval="0" last-rc-change="1798326366" exec-time="15" op-digest="7e8a87169557fab571828e96352dc34b" op-secure-params="  password  " op-secure-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="vip" type="Service" class="ocf" provider="example">
            <lrm_rsc_op id="vip_last_0" operation="stop" crm_feature_set="3.16.1" transition-key="15:4:0:c4b59add-642b-4139-a857-0a3279d19c2a" exit-reason="" call-id="35" rc-code="0" op-status="0" interval="0" last-rc-change="1798326365" exec-time="15" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  password  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="vip_monitor_3000" operation="monitor" crm_feature_set="3.16.1" transition-key="23:0:0:c4b59add-642b-4139-a857-0a3279d19c2a" exit-reason="" call-id="32" rc-code="0" op-status="0" interval="3000" last-rc-change="1798326359" exec-time="13" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" op-secure-params="  password  " op-secure-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="backup" type="Service" class="ocf" provider="example">
            <lrm_rsc_op id="backup_last_0" operation="monitor" crm_feature_set="3.16.1" transition-key="11:0:7:c4b59add-642b-4139-a857-0a3279d19c2a" exit-reason="" call-id="21" rc-code="7" op-status="0" interval="0" last-rc-change="1798326359" exec-time="34" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  password  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="cache" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cache_last_0" operation="start" crm_feature_set="3.16.1" transition-key="27:0:0:c4b59add-642b-4139-a857-0a3279d19c2a" exit-reason="" call-id="33" rc-code="0" op-status="0" interval="0" last-rc-change="1798326360" exec-time="102" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
