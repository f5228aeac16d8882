<cib dc-uuid="1" crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="9" num_updates="33" admin_epoch="0" have-quorum="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="demo"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="2.1.5-a3f44794f94"/>
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1"/>
      <node id="2" uname="n2"/>
    </nodes>
    <resources>
      <primitive id="fence-n1" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-n1-p">
          <nvpair id="fence-n1-p-ip" name="ip" value="192.0.2.101"/>
          <nvpair id="fence-n1-p-username" name="username" value="ha"/>
          <nvpair id="fence-n1-p-password_script" name="password_script" value="/etc/ha/pw"/>
          <nvpair id="fence-n1-p-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-n1-p-pcmk_host_list" name="pcmk_host_list" value="n1"/>
          <nvpair id="fence-n1-p-pcmk_delay_base" name="pcmk_delay_base" value="5s"/>
        </instance_attributes>
        <operations>
          <op id="fence-n1-op0" name="monitor" interval="30s" timeout="60s"/>
        </operations>
      </primitive>
      <primitive id="fence-n2" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-n2-p">
          <nvpair id="fence-n2-p-ip" name="ip" value="192.0.2.102"/>
          <nvpair id="fence-n2-p-username" name="username" value="ha"/>
          <nvpair id="fence-n2-p-password_script" name="password_script" value="/etc/ha/pw"/>
          <nvpair id="fence-n2-p-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-n2-p-pcmk_host_list" name="pcmk_host_list" value="n2"/>
        </instance_attributes>
        <operations>
          <op id="fence-n2-op0" name="monitor" interval="30s" timeout="60s"/>
        </operations>
      </primitive>
      <clone id="db-clone">
        <meta_attributes id="dbm">
          <nvpair id="dbm-promotable" name="promotable" value="true"/>
          <nvpair id="dbm-notify" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="db" class="ocf" provider="heartbeat" type="pgsql">
          <instance_attributes id="db-p">
            <nvpair id="db-p-rep_mode" name="rep_mode" value="sync"/>
          </instance_attributes>
          <operations>
            <op id="db-op0" name="monitor" interval="10s" role="Promoted"/>
            <op id="db-op1" name="monitor" interval="11s" role="Unpromoted"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="vip-p">
          <nvpair id="vip-p-ip" name="ip" value="192.0.2.10"/>
          <nvpair id="vip-p-cidr_netmask" name="cidr_netmask" value="24"/>
        </instance_attributes>
        <operations>
          <op id="vip-op0" name="monitor" interval="30s" timeout="60s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="c" rsc="vip" with-rsc="db-clone" with-rsc-role="Promoted" score="INFINITY"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="fence-n1" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-n1_last_0" operation_key="fence-n1_start_0" operation="start" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798528542" op-digest="7d83ae5ce1c22b3fa3627827da070623"/>
            <lrm_rsc_op id="fence-n1_monitor_30000" operation_key="fence-n1_monitor_30000" operation="monitor" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1798528542" op-digest="40616fd1172df48dc18fe1d1408df4ee"/>
          </lrm_resource>
          <lrm_resource id="fence-n2" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-n2_last_0" operation_key="fence-n2_monitor_0" operation="monitor" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798528542" op-digest="f4551719d61551f188be87c44440958d"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="heartbeat" type="pgsql">
            <lrm_rsc_op id="db_last_0" operation_key="db_promote_0" operation="promote" transition-key="7:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1798528542" op-digest="562147ff2f33a380f20b8826e2176acc"/>
            <lrm_rsc_op id="db_monitor_11000" operation_key="db_monitor_11000" operation="monitor" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="4" rc-code="0" op-status="0" interval="11000" last-rc-change="1798528542" op-digest="e1381c8ef5e4bcec2b9a00b4db437b03"/>
            <lrm_rsc_op id="db_monitor_10000" operation_key="db_monitor_10000" operation="monitor" transition-key="9:-1:8:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="9" rc-code="8" op-status="0" interval="10000" last-rc-change="1798528542" op-digest="e1381c8ef5e4bcec2b9a00b4db437b03"/>
          </lrm_resource>
          <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_start_0" operation="start" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798528542" op-digest="ae06a3ac7cfcb6a2ecf8efb773617766"/>
            <lrm_rsc_op id="vip_monitor_30000" operation_key="vip_monitor_30000" operation="monitor" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1798528542" op-digest="ab71cb71f5da82fbbcde71aec44ef097"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-n1">
          <nvpair id="status-n1-master-db" name="master-db" value="1000"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="fence-n1" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-n1_last_0" operation_key="fence-n1_monitor_0" operation="monitor" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798528542" op-digest="7d83ae5ce1c22b3fa3627827da070623"/>
          </lrm_resource>
          <lrm_resource id="fence-n2" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-n2_last_0" operation_key="fence-n2_start_0" operation="start" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798528542" op-digest="f4551719d61551f188be87c44440958d"/>
            <lrm_rsc_op id="fence-n2_monitor_30000" operation_key="fence-n2_monitor_30000" operation="monitor" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1798528542" op-digest="88a5f397717d6ed311b87068b06a18c0"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="heartbeat" type="pgsql">
            <lrm_rsc_op id="db_last_0" operation_key="db_monitor_0" operation="monitor" transition-key="7:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="Simulated action result" call-id="7" rc-code="8" op-status="0" interval="0" last-rc-change="1798528542" op-digest="562147ff2f33a380f20b8826e2176acc"/>
            <lrm_rsc_op id="db_monitor_11000" operation_key="db_monitor_11000" operation="monitor" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="4" rc-code="0" op-status="0" interval="11000" last-rc-change="1798528542" op-digest="e1381c8ef5e4bcec2b9a00b4db437b03"/>
            <lrm_rsc_op id="db_last_failure_0" operation_key="db_monitor_0" operation="monitor" transition-key="7:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="Simulated action result" call-id="7" rc-code="8" op-status="0" interval="0" last-rc-change="1798528542"/>
          </lrm_resource>
          <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_monitor_0" operation="monitor" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798528542" op-digest="ae06a3ac7cfcb6a2ecf8efb773617766"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="status-n2">
          <nvpair id="status-n2-master-db" name="master-db" value="100"/>
          <nvpair id="status-n2-fail-count-db.monitor_0" name="fail-count-db#monitor_0" value="1"/>
          <nvpair id="status-n2-last-failure-db.monitor_0" name="last-failure-db#monitor_0" value="1798528542"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
