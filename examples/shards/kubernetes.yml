# Eight shards as an indexed Job. The image has csnake and the built project in PROJECT, after `csnake profile` ran there.
# Afterwards, in that image with the same volume: csnake -C "$PROJECT" merge . "$RESULTS"/shard-*
apiVersion: batch/v1
kind: Job
metadata:
  name: csnake
spec:
  completionMode: Indexed
  completions: 8
  parallelism: 8
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: shard
          image: your-project-with-csnake
          env:
            - {name: PROJECT, value: /project}
            - {name: RESULTS, value: /results}
            - {name: SHARDS, value: "8"}  # As `completions`.
          command:
            - sh
            - -ec
            - |
              shard=$((JOB_COMPLETION_INDEX + 1))
              csnake -C "$PROJECT" run --budget 4h --shard "$shard/$SHARDS"
              mkdir -p "$RESULTS/shard-$shard"
              csnake merge "$RESULTS/shard-$shard" "$PROJECT"
          # Equal requests and limits reserve the processors. A soak on busy ones shows false outages.
          resources:
            requests: {cpu: "4", memory: 8Gi}
            limits: {cpu: "4", memory: 8Gi}
          volumeMounts:
            - {name: results, mountPath: /results}
      volumes:
        - name: results
          persistentVolumeClaim: {claimName: csnake-results}  # ReadWriteMany
