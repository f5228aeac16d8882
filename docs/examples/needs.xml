<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
    </nodes>
    <resources>
      <clone id="drbd-clone">
        <meta_attributes id="drbd-clone-meta">
          <nvpair id="drbd-clone-promotable" name="promotable" value="true"/>
          <nvpair id="drbd-clone-notify" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="drbd" class="ocf" provider="linbit" type="drbd">
          <instance_attributes id="drbd-parameters">
            <nvpair id="drbd-resource" name="drbd_resource" value="shop"/>
          </instance_attributes>
        </primitive>
      </clone>
      <primitive id="files" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="files-parameters">
          <nvpair id="files-device" name="device" value="/dev/drbd0"/>
          <nvpair id="files-directory" name="directory" value="/srv/pg"/>
          <nvpair id="files-fstype" name="fstype" value="xfs"/>
        </instance_attributes>
      </primitive>
      <primitive id="db" class="ocf" provider="heartbeat" type="pgsql">
        <instance_attributes id="db-parameters">
          <nvpair id="db-pgdata" name="pgdata" value="/srv/pg/data"/>
        </instance_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="files-with-drbd" rsc="files" with-rsc="drbd-clone" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_order id="drbd-then-files" first="drbd-clone" then="files"/>
      <rsc_colocation id="db-with-files" rsc="db" with-rsc="files" score="INFINITY"/>
      <rsc_order id="files-then-db" first="files" then="db"/>
    </constraints>
  </configuration>
</cib>
