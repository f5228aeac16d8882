<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="2" num_updates="45" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair name="have-watchdog" value="true" id="cib-bootstrap-options-have-watchdog"/>
        <nvpair name="dc-version" value="2.1.5+20221208.a3f44794f-150500.6.14.4-2.1.5+20221208.a3f44794f" id="cib-bootstrap-options-dc-version"/>
        <nvpair name="cluster-infrastructure" value="corosync" id="cib-bootstrap-options-cluster-infrastructure"/>
        <nvpair name="cluster-name" value="hana_prd" id="cib-bootstrap-options-cluster-name"/>
        <nvpair name="stonith-enabled" value="true" id="cib-bootstrap-options-stonith-enabled"/>
        <nvpair name="stonith-timeout" value="150" id="cib-bootstrap-options-stonith-timeout"/>
        <nvpair name="last-lrm-refresh" value="1766000000" id="cib-bootstrap-options-last-lrm-refresh"/>
      </cluster_property_set>
      <cluster_property_set id="SAPHanaSR">
        <nvpair name="hana_prd_site_srHook_DC2" value="SFAIL" id="SAPHanaSR-hana_prd_site_srHook_DC2"/>
        <nvpair name="hana_prd_site_srHook_DC1" value="PRIM" id="SAPHanaSR-hana_prd_site_srHook_DC1"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="prdhana01">
        <instance_attributes id="prdhana01-instance_attributes">
          <nvpair name="hana_prd_site" value="DC1" id="prdhana01-instance_attributes-hana_prd_site"/>
          <nvpair name="hana_prd_vhost" value="prdhana01" id="prdhana01-instance_attributes-hana_prd_vhost"/>
          <nvpair name="hana_prd_srmode" value="sync" id="prdhana01-instance_attributes-hana_prd_srmode"/>
          <nvpair name="hana_prd_remoteHost" value="prdhana02" id="prdhana01-instance_attributes-hana_prd_remoteHost"/>
          <nvpair name="lpa_prd_lpt" value="1766900000" id="prdhana01-instance_attributes-lpa_prd_lpt"/>
          <nvpair name="hana_prd_op_mode" value="logreplay" id="prdhana01-instance_attributes-hana_prd_op_mode"/>
        </instance_attributes>
      </node>
      <node id="2" uname="prdhana02">
        <instance_attributes id="prdhana02-instance_attributes">
          <nvpair name="hana_prd_site" value="DC2" id="prdhana02-instance_attributes-hana_prd_site"/>
          <nvpair name="hana_prd_vhost" value="prdhana02" id="prdhana02-instance_attributes-hana_prd_vhost"/>
          <nvpair name="hana_prd_srmode" value="sync" id="prdhana02-instance_attributes-hana_prd_srmode"/>
          <nvpair name="hana_prd_remoteHost" value="prdhana01" id="prdhana02-instance_attributes-hana_prd_remoteHost"/>
          <nvpair name="lpa_prd_lpt" value="30" id="prdhana02-instance_attributes-lpa_prd_lpt"/>
          <nvpair name="hana_prd_op_mode" value="logreplay" id="prdhana02-instance_attributes-hana_prd_op_mode"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="stonith-sbd" class="stonith" type="external/sbd">
        <instance_attributes id="stonith-sbd-instance_attributes">
          <nvpair name="pcmk_delay_max" value="30" id="stonith-sbd-instance_attributes-pcmk_delay_max"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="600" timeout="15" id="stonith-sbd-monitor-600"/>
        </operations>
      </primitive>
      <group id="g_ip_PRD_HDB00">
        <primitive id="rsc_ip_PRD_HDB00" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="rsc_ip_PRD_HDB00-instance_attributes">
            <nvpair name="ip" value="192.0.2.50" id="rsc_ip_PRD_HDB00-instance_attributes-ip"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10s" timeout="20s" id="rsc_ip_PRD_HDB00-monitor-10s"/>
          </operations>
        </primitive>
        <primitive id="rsc_nc_PRD_HDB00" class="ocf" provider="heartbeat" type="azure-lb">
          <instance_attributes id="rsc_nc_PRD_HDB00-instance_attributes">
            <nvpair name="port" value="62500" id="rsc_nc_PRD_HDB00-instance_attributes-port"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10" timeout="20s" id="rsc_nc_PRD_HDB00-monitor-10"/>
          </operations>
          <meta_attributes id="rsc_nc_PRD_HDB00-meta_attributes">
            <nvpair name="resource-stickiness" value="0" id="rsc_nc_PRD_HDB00-meta_attributes-resource-stickiness"/>
          </meta_attributes>
        </primitive>
      </group>
      <master id="msl_SAPHana_PRD_HDB00">
        <meta_attributes id="msl_SAPHana_PRD_HDB00-meta_attributes">
          <nvpair name="notify" value="true" id="msl_SAPHana_PRD_HDB00-meta_attributes-notify"/>
          <nvpair name="clone-max" value="2" id="msl_SAPHana_PRD_HDB00-meta_attributes-clone-max"/>
          <nvpair name="clone-node-max" value="1" id="msl_SAPHana_PRD_HDB00-meta_attributes-clone-node-max"/>
          <nvpair name="interleave" value="true" id="msl_SAPHana_PRD_HDB00-meta_attributes-interleave"/>
        </meta_attributes>
        <primitive id="rsc_SAPHana_PRD_HDB00" class="ocf" provider="suse" type="SAPHana">
          <instance_attributes id="rsc_SAPHana_PRD_HDB00-instance_attributes">
            <nvpair name="SID" value="PRD" id="rsc_SAPHana_PRD_HDB00-instance_attributes-SID"/>
            <nvpair name="InstanceNumber" value="00" id="rsc_SAPHana_PRD_HDB00-instance_attributes-InstanceNumber"/>
            <nvpair name="PREFER_SITE_TAKEOVER" value="true" id="rsc_SAPHana_PRD_HDB00-instance_attributes-PREFER_SITE_TAKEOVER"/>
            <nvpair name="DUPLICATE_PRIMARY_TIMEOUT" value="7200" id="rsc_SAPHana_PRD_HDB00-instance_attributes-DUPLICATE_PRIMARY_TIMEOUT"/>
            <nvpair name="AUTOMATED_REGISTER" value="false" id="rsc_SAPHana_PRD_HDB00-instance_attributes-AUTOMATED_REGISTER"/>
          </instance_attributes>
          <operations>
            <op name="start" interval="0" timeout="3600" id="rsc_SAPHana_PRD_HDB00-start-0"/>
            <op name="stop" interval="0" timeout="600" id="rsc_SAPHana_PRD_HDB00-stop-0"/>
            <op name="promote" interval="0" timeout="3600" id="rsc_SAPHana_PRD_HDB00-promote-0"/>
            <op name="monitor" interval="60" role="Master" timeout="700" id="rsc_SAPHana_PRD_HDB00-monitor-60"/>
            <op name="monitor" interval="61" role="Slave" timeout="700" id="rsc_SAPHana_PRD_HDB00-monitor-61"/>
          </operations>
        </primitive>
      </master>
      <clone id="cln_SAPHanaTopology_PRD_HDB00">
        <meta_attributes id="cln_SAPHanaTopology_PRD_HDB00-meta_attributes">
          <nvpair name="clone-node-max" value="1" id="cln_SAPHanaTopology_PRD_HDB00-meta_attributes-clone-node-max"/>
          <nvpair name="interleave" value="true" id="cln_SAPHanaTopology_PRD_HDB00-meta_attributes-interleave"/>
        </meta_attributes>
        <primitive id="rsc_SAPHanaTopology_PRD_HDB00" class="ocf" provider="suse" type="SAPHanaTopology">
          <instance_attributes id="rsc_SAPHanaTopology_PRD_HDB00-instance_attributes">
            <nvpair name="SID" value="PRD" id="rsc_SAPHanaTopology_PRD_HDB00-instance_attributes-SID"/>
            <nvpair name="InstanceNumber" value="00" id="rsc_SAPHanaTopology_PRD_HDB00-instance_attributes-InstanceNumber"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10" timeout="600" id="rsc_SAPHanaTopology_PRD_HDB00-monitor-10"/>
            <op name="start" interval="0" timeout="600" id="rsc_SAPHanaTopology_PRD_HDB00-start-0"/>
            <op name="stop" interval="0" timeout="300" id="rsc_SAPHanaTopology_PRD_HDB00-stop-0"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_colocation id="col_saphana_ip_PRD_HDB00" score="4000" rsc="g_ip_PRD_HDB00" rsc-role="Started" with-rsc="msl_SAPHana_PRD_HDB00" with-rsc-role="Master"/>
      <rsc_order id="ord_SAPHana_PRD_HDB00" kind="Optional" first="cln_SAPHanaTopology_PRD_HDB00" then="msl_SAPHana_PRD_HDB00"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-options">
        <nvpair name="resource-stickiness" value="1000" id="rsc-options-resource-stickiness"/>
        <nvpair name="migration-threshold" value="5000" id="rsc-options-migration-threshold"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="op-options">
        <nvpair name="timeout" value="600" id="op-options-timeout"/>
        <nvpair name="record-pending" value="true" id="op-options-record-pending"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="prdhana01" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="stonith-sbd" class="stonith" type="external/sbd">
            <lrm_rsc_op id="stonith-sbd_last_0" operation_key="stonith-sbd_start_0" operation="start" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798527540" op-digest="822aa6ff2865da3c074bf606c5836a4d"/>
            <lrm_rsc_op id="stonith-sbd_monitor_600000" operation_key="stonith-sbd_monitor_600000" operation="monitor" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="600000" last-rc-change="1798527540" op-digest="4a845b7e2bacbb9a98b0c53d1da419ac"/>
          </lrm_resource>
          <lrm_resource id="rsc_ip_PRD_HDB00" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc_ip_PRD_HDB00_last_0" operation_key="rsc_ip_PRD_HDB00_start_0" operation="start" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798527541" op-digest="190ee591b146aaf3843eed9fd5faa35b"/>
            <lrm_rsc_op id="rsc_ip_PRD_HDB00_monitor_10000" operation_key="rsc_ip_PRD_HDB00_monitor_10000" operation="monitor" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1798527541" op-digest="f0a20a69f4e77f52497e7663c6834918"/>
          </lrm_resource>
          <lrm_resource id="rsc_nc_PRD_HDB00" class="ocf" provider="heartbeat" type="azure-lb">
            <lrm_rsc_op id="rsc_nc_PRD_HDB00_last_0" operation_key="rsc_nc_PRD_HDB00_start_0" operation="start" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798527541" op-digest="b3fd973836adf8f7450c910f35ef9ff5"/>
            <lrm_rsc_op id="rsc_nc_PRD_HDB00_monitor_10000" operation_key="rsc_nc_PRD_HDB00_monitor_10000" operation="monitor" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1798527541" op-digest="4e1de3eb49b0c9d3fea4c319a9fd496a"/>
          </lrm_resource>
          <lrm_resource id="rsc_SAPHana_PRD_HDB00" class="ocf" provider="suse" type="SAPHana">
            <lrm_rsc_op id="rsc_SAPHana_PRD_HDB00_last_0" operation_key="rsc_SAPHana_PRD_HDB00_promote_0" operation="promote" transition-key="7:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1798527541" op-digest="da2f06e536e701a804e7b0a8c90a1916"/>
            <lrm_rsc_op id="rsc_SAPHana_PRD_HDB00_monitor_61000" operation_key="rsc_SAPHana_PRD_HDB00_monitor_61000" operation="monitor" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="4" rc-code="0" op-status="0" interval="61000" last-rc-change="1798527540" op-digest="b3fac7675a1e7e69a7aa9ac847e4d829"/>
            <lrm_rsc_op id="rsc_SAPHana_PRD_HDB00_monitor_60000" operation_key="rsc_SAPHana_PRD_HDB00_monitor_60000" operation="monitor" transition-key="9:-1:8:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="9" rc-code="8" op-status="0" interval="60000" last-rc-change="1798527541" op-digest="b3fac7675a1e7e69a7aa9ac847e4d829"/>
          </lrm_resource>
          <lrm_resource id="rsc_SAPHanaTopology_PRD_HDB00" class="ocf" provider="suse" type="SAPHanaTopology">
            <lrm_rsc_op id="rsc_SAPHanaTopology_PRD_HDB00_last_0" operation_key="rsc_SAPHanaTopology_PRD_HDB00_start_0" operation="start" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798527540" op-digest="2d8d79c3726afb91c33d406d5af79b53"/>
            <lrm_rsc_op id="rsc_SAPHanaTopology_PRD_HDB00_monitor_10000" operation_key="rsc_SAPHanaTopology_PRD_HDB00_monitor_10000" operation="monitor" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1798527540" op-digest="64db68ca3e12e0d41eb98ce63b9610d2"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-master-rsc_SAPHana_PRD_HDB00" name="master-rsc_SAPHana_PRD_HDB00" value="150"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="prdhana02" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="stonith-sbd" class="stonith" type="external/sbd">
            <lrm_rsc_op id="stonith-sbd_last_0" operation_key="stonith-sbd_monitor_0" operation="monitor" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798527540" op-digest="822aa6ff2865da3c074bf606c5836a4d"/>
          </lrm_resource>
          <lrm_resource id="rsc_ip_PRD_HDB00" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc_ip_PRD_HDB00_last_0" operation_key="rsc_ip_PRD_HDB00_stop_0" operation="stop" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1798527541" op-digest="190ee591b146aaf3843eed9fd5faa35b"/>
            <lrm_rsc_op id="rsc_ip_PRD_HDB00_monitor_10000" operation_key="rsc_ip_PRD_HDB00_monitor_10000" operation="monitor" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1798527540" op-digest="f0a20a69f4e77f52497e7663c6834918"/>
          </lrm_resource>
          <lrm_resource id="rsc_nc_PRD_HDB00" class="ocf" provider="heartbeat" type="azure-lb">
            <lrm_rsc_op id="rsc_nc_PRD_HDB00_last_0" operation_key="rsc_nc_PRD_HDB00_stop_0" operation="stop" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1798527541" op-digest="b3fd973836adf8f7450c910f35ef9ff5"/>
            <lrm_rsc_op id="rsc_nc_PRD_HDB00_monitor_10000" operation_key="rsc_nc_PRD_HDB00_monitor_10000" operation="monitor" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1798527540" op-digest="4e1de3eb49b0c9d3fea4c319a9fd496a"/>
          </lrm_resource>
          <lrm_resource id="rsc_SAPHana_PRD_HDB00" class="ocf" provider="suse" type="SAPHana">
            <lrm_rsc_op id="rsc_SAPHana_PRD_HDB00_last_0" operation_key="rsc_SAPHana_PRD_HDB00_start_0" operation="start" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798527540" op-digest="da2f06e536e701a804e7b0a8c90a1916"/>
            <lrm_rsc_op id="rsc_SAPHana_PRD_HDB00_monitor_61000" operation_key="rsc_SAPHana_PRD_HDB00_monitor_61000" operation="monitor" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="4" rc-code="0" op-status="0" interval="61000" last-rc-change="1798527540" op-digest="b3fac7675a1e7e69a7aa9ac847e4d829"/>
          </lrm_resource>
          <lrm_resource id="rsc_SAPHanaTopology_PRD_HDB00" class="ocf" provider="suse" type="SAPHanaTopology">
            <lrm_rsc_op id="rsc_SAPHanaTopology_PRD_HDB00_last_0" operation_key="rsc_SAPHanaTopology_PRD_HDB00_start_0" operation="start" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798527540" op-digest="2d8d79c3726afb91c33d406d5af79b53"/>
            <lrm_rsc_op id="rsc_SAPHanaTopology_PRD_HDB00_monitor_10000" operation_key="rsc_SAPHanaTopology_PRD_HDB00_monitor_10000" operation="monitor" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1798527540" op-digest="64db68ca3e12e0d41eb98ce63b9610d2"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-master-rsc_SAPHana_PRD_HDB00" name="master-rsc_SAPHana_PRD_HDB00" value="-INFINITY"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
