<cib dc-uuid="1" crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="9" num_updates="45" admin_epoch="0" have-quorum="1">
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
      <node id="3" uname="n3"/>
    </nodes>
    <resources>
      <primitive id="fence-n1" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-n1-p">
          <nvpair id="fence-n1-p-ip" name="ip" value="192.0.2.101"/>
          <nvpair id="fence-n1-p-username" name="username" value="ha"/>
          <nvpair id="fence-n1-p-password_script" name="password_script" value="/etc/ha/pw"/>
          <nvpair id="fence-n1-p-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-n1-p-pcmk_host_list" name="pcmk_host_list" value="n1"/>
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
      <primitive id="fence-n3" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-n3-p">
          <nvpair id="fence-n3-p-ip" name="ip" value="192.0.2.103"/>
          <nvpair id="fence-n3-p-username" name="username" value="ha"/>
          <nvpair id="fence-n3-p-password_script" name="password_script" value="/etc/ha/pw"/>
          <nvpair id="fence-n3-p-lanplus" name="lanplus" value="1"/>
          <nvpair id="fence-n3-p-pcmk_host_list" name="pcmk_host_list" value="n3"/>
        </instance_attributes>
        <operations>
          <op id="fence-n3-op0" name="monitor" interval="30s" timeout="60s"/>
        </operations>
      </primitive>
      <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="vip-p">
          <nvpair id="vip-p-ip" name="ip" value="192.0.2.10"/>
          <nvpair id="vip-p-cidr_netmask" name="cidr_netmask" value="24"/>
        </instance_attributes>
        <operations>
          <op id="vip-op0" name="monitor" interval="30s" timeout="60s"/>
        </operations>
      </primitive>
      <primitive id="web" class="systemd" type="nginx">
        <operations>
          <op id="web-op0" name="monitor" interval="30s" on-fail="standby"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="p1" rsc="vip" node="n1" score="50"/>
      <rsc_location id="p2" rsc="web" node="n1" score="50"/>
      <rsc_colocation id="c" rsc="web" with-rsc="vip" score="INFINITY"/>
      <rsc_order id="o" first="vip" then="web"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="fence-n1" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-n1_last_0" operation_key="fence-n1_stop_0" operation="stop" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1798527134" op-digest="add5be608be8aba9035832ca850415c2"/>
            <lrm_rsc_op id="fence-n1_monitor_30000" operation_key="fence-n1_monitor_30000" operation="monitor" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1798527134" op-digest="2f2eca3193f947054f4ddd514c5fc236"/>
          </lrm_resource>
          <lrm_resource id="fence-n2" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-n2_last_0" operation_key="fence-n2_monitor_0" operation="monitor" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798527134" op-digest="f4551719d61551f188be87c44440958d"/>
          </lrm_resource>
          <lrm_resource id="fence-n3" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-n3_last_0" operation_key="fence-n3_monitor_0" operation="monitor" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798527134" op-digest="59df326989546eb9f54068415f02e7a6"/>
          </lrm_resource>
          <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_stop_0" operation="stop" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1798527134" op-digest="ae06a3ac7cfcb6a2ecf8efb773617766"/>
            <lrm_rsc_op id="vip_monitor_30000" operation_key="vip_monitor_30000" operation="monitor" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1798527134" op-digest="ab71cb71f5da82fbbcde71aec44ef097"/>
          </lrm_resource>
          <lrm_resource id="web" class="systemd" type="nginx">
            <lrm_rsc_op id="web_last_0" operation_key="web_stop_0" operation="stop" transition-key="5:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1798527134" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="web_monitor_30000" operation_key="web_monitor_30000" operation="monitor" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1798527134" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
            <lrm_rsc_op id="web_last_failure_0" operation_key="web_monitor_30000" operation="monitor" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="Simulated action result" call-id="4" rc-code="7" op-status="0" interval="30000" last-rc-change="1798527134"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="1">
          <nvpair id="1-fail-count-web.monitor_30000" name="fail-count-web#monitor_30000" value="1"/>
          <nvpair id="1-last-failure-web.monitor_30000" name="last-failure-web#monitor_30000" value="1798527134"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="fence-n1" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-n1_last_0" operation_key="fence-n1_start_0" operation="start" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798527134" op-digest="add5be608be8aba9035832ca850415c2"/>
            <lrm_rsc_op id="fence-n1_monitor_30000" operation_key="fence-n1_monitor_30000" operation="monitor" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1798527134" op-digest="2f2eca3193f947054f4ddd514c5fc236"/>
          </lrm_resource>
          <lrm_resource id="fence-n2" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-n2_last_0" operation_key="fence-n2_stop_0" operation="stop" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1798527134" op-digest="f4551719d61551f188be87c44440958d"/>
            <lrm_rsc_op id="fence-n2_monitor_30000" operation_key="fence-n2_monitor_30000" operation="monitor" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1798527134" op-digest="88a5f397717d6ed311b87068b06a18c0"/>
          </lrm_resource>
          <lrm_resource id="fence-n3" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-n3_last_0" operation_key="fence-n3_monitor_0" operation="monitor" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798527134" op-digest="59df326989546eb9f54068415f02e7a6"/>
          </lrm_resource>
          <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_start_0" operation="start" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798527134" op-digest="ae06a3ac7cfcb6a2ecf8efb773617766"/>
            <lrm_rsc_op id="vip_monitor_30000" operation_key="vip_monitor_30000" operation="monitor" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1798527134" op-digest="ab71cb71f5da82fbbcde71aec44ef097"/>
          </lrm_resource>
          <lrm_resource id="web" class="systemd" type="nginx">
            <lrm_rsc_op id="web_last_0" operation_key="web_start_0" operation="start" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798527134" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="web_monitor_30000" operation_key="web_monitor_30000" operation="monitor" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1798527134" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="3" uname="n3" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="fence-n1" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-n1_last_0" operation_key="fence-n1_monitor_0" operation="monitor" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798527134" op-digest="add5be608be8aba9035832ca850415c2"/>
          </lrm_resource>
          <lrm_resource id="fence-n2" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-n2_last_0" operation_key="fence-n2_start_0" operation="start" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798527134" op-digest="f4551719d61551f188be87c44440958d"/>
            <lrm_rsc_op id="fence-n2_monitor_30000" operation_key="fence-n2_monitor_30000" operation="monitor" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1798527134" op-digest="88a5f397717d6ed311b87068b06a18c0"/>
          </lrm_resource>
          <lrm_resource id="fence-n3" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-n3_last_0" operation_key="fence-n3_start_0" operation="start" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798527134" op-digest="59df326989546eb9f54068415f02e7a6"/>
            <lrm_rsc_op id="fence-n3_monitor_30000" operation_key="fence-n3_monitor_30000" operation="monitor" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1798527134" op-digest="7b3e29861e6214f15245e6532ac6afca"/>
          </lrm_resource>
          <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_monitor_0" operation="monitor" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798527134" op-digest="ae06a3ac7cfcb6a2ecf8efb773617766"/>
          </lrm_resource>
          <lrm_resource id="web" class="systemd" type="nginx">
            <lrm_rsc_op id="web_last_0" operation_key="web_monitor_0" operation="monitor" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798527134" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
