<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="7" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="web"/>
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="web1"/>
      <node id="2" uname="web2"/>
    </nodes>
    <resources>
      <primitive id="fence-web1" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-web1-params">
          <nvpair id="fence-web1-ip" name="ip" value="192.0.2.11"/>
          <nvpair id="fence-web1-hosts" name="pcmk_host_list" value="web1"/>
          <nvpair id="fence-web1-delay" name="pcmk_delay_base" value="10s"/>
        </instance_attributes>
        <operations><op id="fence-web1-monitor" name="monitor" interval="60s"/></operations>
      </primitive>
      <primitive id="fence-web2" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-web2-params">
          <nvpair id="fence-web2-ip" name="ip" value="192.0.2.12"/>
          <nvpair id="fence-web2-hosts" name="pcmk_host_list" value="web2"/>
        </instance_attributes>
        <operations><op id="fence-web2-monitor" name="monitor" interval="60s"/></operations>
      </primitive>
      <clone id="db-clone">
        <meta_attributes id="db-clone-meta">
          <nvpair id="db-clone-promotable" name="promotable" value="true"/>
          <nvpair id="db-clone-notify" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="db" class="ocf" provider="heartbeat" type="pgsqlms">
          <operations>
            <op id="db-start" name="start" interval="0s" timeout="60s"/>
            <op id="db-stop" name="stop" interval="0s" timeout="60s"/>
            <op id="db-monitor-promoted" name="monitor" interval="10s" role="Promoted"/>
            <op id="db-monitor" name="monitor" interval="11s" role="Unpromoted"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="vip-params">
          <nvpair id="vip-ip" name="ip" value="192.0.2.10"/>
        </instance_attributes>
        <operations><op id="vip-monitor" name="monitor" interval="10s"/></operations>
      </primitive>
      <primitive id="shop" class="systemd" type="shop">
        <operations><op id="shop-monitor" name="monitor" interval="30s"/></operations>
      </primitive>
      <primitive id="report" class="systemd" type="report">
        <operations><op id="report-monitor" name="monitor" interval="60s"/></operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="fence-web1-elsewhere" rsc="fence-web1" node="web1" score="-INFINITY"/>
      <rsc_location id="fence-web2-elsewhere" rsc="fence-web2" node="web2" score="-INFINITY"/>
      <rsc_colocation id="vip-with-db" rsc="vip" with-rsc="db-clone" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_colocation id="shop-with-vip" rsc="shop" with-rsc="vip" score="INFINITY"/>
      <rsc_colocation id="report-apart-from-shop" rsc="report" with-rsc="shop" score="-INFINITY"/>
      <rsc_order id="db-first" first="db-clone" first-action="promote" then="vip" then-action="start"/>
      <rsc_order id="vip-first" first="vip" then="shop"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults">
        <nvpair id="rsc-defaults-stickiness" name="resource-stickiness" value="100"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
</cib>
